# The keys of SharedServer.WITH_RIGHTS
sqs:
  - {id: OWNER, secret: secret}
  - {id: TEAM, secret: secret, queues: [team-*]}
  - {id: MANAGER, secret: secret, actions: [CreateQueue, SetQueueAttributes, StartMessageMoveTask]}
  - {id: MAPPER, secret: secret, actions: ['*EventSourceMapping']}
  - {id: RECEIVING_MAPPER, secret: secret, actions: ['*EventSourceMapping', ReceiveMessage]}
  - {id: DELETING_MAPPER, secret: secret, actions: ['*EventSourceMapping', DeleteMessage]}
  - {id: CONSUMING_MAPPER, secret: secret, actions: ['*EventSourceMapping', ReceiveMessage, DeleteMessage]}
  - {id: STRANGER, secret: secret, account: '777777777777'}
  - {id: LOGGED, secret: secret, actions: [SendMessage]}
oci:
  - {id: t/owner/f, publicKeyFile: oci.pem}
  - {id: t/team/f, publicKeyFile: oci.pem, queues: [team-*]}
  - {id: t/worker/f, publicKeyFile: oci.pem, actions: [DeleteMessage]}
  - {id: t/small/f, publicKeyFile: oci.pem, queues: [small-*], maxMessages: 2}
mns:
  - {id: OWNER, secret: secret}
  - {id: SUBSCRIBER, secret: secret, actions: [Subscribe]}
  - {id: SENDER, secret: secret, queues: [team-*], actions: [Subscribe, SendMessage]}
  - {id: BATCHES, secret: secret, actions: [BatchSendMessage]}
  - {id: LOGGED, secret: secret}
  - {id: AKID, secret: SECRET}
