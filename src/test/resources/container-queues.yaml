sqs:
  queues:
    - {name: parcels, region: eu-west-1}
mns:
  queues:
    - name: mails
