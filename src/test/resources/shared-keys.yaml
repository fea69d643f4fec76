# The keys of SharedServer.WITH_RIGHTS
sqs:
  - {id: OWNER, secret: secret}
  - {id: TEAM, secret: secret, queues: [team-*]}
  - {id: MANAGER, secret: secret, actions: [CreateQueue, SetQueueAttributes, StartMessageMoveTask]}
oci:
  - {id: t/owner/f, publicKeyFile: oci.pem}
  - {id: t/team/f, publicKeyFile: oci.pem, queues: [team-*]}
  - {id: t/worker/f, publicKeyFile: oci.pem, actions: [DeleteMessage]}
mns:
  - {id: OWNER, secret: secret}
  - {id: SUBSCRIBER, secret: secret, actions: [Subscribe]}
  - {id: SENDER, secret: secret, queues: [team-*], actions: [Subscribe, SendMessage]}
  - {id: BATCHES, secret: secret, actions: [BatchSendMessage]}
  - {id: AKID, secret: SECRET}
