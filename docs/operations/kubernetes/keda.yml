# Uses KEDA to scale the "worker" deployment, which consumes the "orders" queue, to one pod per ten messages.
apiVersion: v1
kind: Secret
metadata:
  name: polyqueue-caller
stringData:
  # A key in the server's keys.yaml, with actions: [GetQueueAttributes]
  access-key-id: keda
  secret-access-key: its secret
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: polyqueue
spec:
  secretTargetRef:
    - parameter: awsAccessKeyID
      name: polyqueue-caller
      key: access-key-id
    - parameter: awsSecretAccessKey
      name: polyqueue-caller
      key: secret-access-key
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: worker
spec:
  scaleTargetRef:
    name: worker
  minReplicaCount: 0
  maxReplicaCount: 20
  triggers:
    - type: aws-sqs-queue
      authenticationRef:
        name: polyqueue
      metadata:
        awsEndpoint: http://polyqueue.default.svc.cluster.local:9324
        awsRegion: us-east-1
        queueURL: http://polyqueue.default.svc.cluster.local:9324/000000000000/orders
        queueLength: "10"
