# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: "Polyqueue as Alibaba Cloud MNS: management API"
  description: |
    You can run the examples from top to bottom. To send and receive messages, use the *Alibaba Cloud MNS* document.
    Both APIs share the same queues and topics.

    * **Requests** are `POST /` or `GET /`. Send parameters in the query string, as shown here, or in a form body. You
      can also send `Action` and `Version` in the `x-acs-action` and `x-acs-version` headers.
    * **Lists** are numbered from 1: `Tag.1.Key`, `Tag.2.Key`. Unknown and empty parameters are ignored.
    * **Keys** are checked only if the server has MNS keys configured. In that case, every request must be signed.
    * **The account and region** come from the host and the key, as in the XML API. `RegionId` is ignored.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: 2022-01-19
  summary: "The Mns-open API, which Terraform and the Alibaba Cloud CLI use to manage queues, topics and subscriptions."
externalDocs:
  description: Alibaba Cloud's Mns-open API reference
  url: https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview
servers:
- url: ..
  description: This server
security:
- {}
- acs3: []
- rpc: []
tags:
- name: Queues
  description: "Create, find and configure queues"
- name: Topics
  description: "Create, find and configure topics"
- name: Subscriptions
  description: Choose who receives published messages
- name: Tags
  description: Label queues and topics
- name: Cleaning up
  description: "Delete subscriptions, topics and queues"
paths:
  /?Action=CreateQueue:
    post:
      tags:
      - Queues
      summary: Create a queue
      description: |-
        If the queue already exists with the same type, policy and attributes, it is left unchanged, including its tags. Omitted attributes are compared using their defaults.

        If the server requires keys, you need permission to send to the dead-letter policy's target queue.
      operationId: CreateQueue
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - CreateQueue
      - name: QueueName
        in: query
        required: true
        schema:
          type: string
        example: invoices
      - name: QueueType
        in: query
        description: "`normal`, the default, or `fifo`"
        required: false
        schema:
          type: string
      - name: Tag.1.Key
        in: query
        description: "At most 128 characters. Use higher numbers, up to 20, for more tags"
        required: false
        schema:
          type: string
        example: team
      - name: Tag.1.Value
        in: query
        description: "At most 128 characters. In a filter, an absent value matches any value"
        required: false
        schema:
          type: string
        example: billing
      - name: DelaySeconds
        in: query
        description: The delay for messages that do not specify their own; default 0
        required: false
        schema:
          type: integer
          maximum: 604800
          minimum: 0
      - name: MaximumMessageSize
        in: query
        description: "In bytes, including the message's properties; default 65536"
        required: false
        schema:
          type: integer
          maximum: 65536
          minimum: 1024
      - name: MessageRetentionPeriod
        in: query
        description: In seconds; default 345600
        required: false
        schema:
          type: integer
          maximum: 604800
          minimum: 60
      - name: VisibilityTimeout
        in: query
        description: "How long a received message stays hidden, in seconds; default 30"
        required: false
        schema:
          type: integer
          maximum: 43200
          minimum: 1
      - name: PollingWaitSeconds
        in: query
        description: How long a receive waits by default; default 0
        required: false
        schema:
          type: integer
          maximum: 30
          minimum: 0
      - name: EnableLogging
        in: query
        description: "Stored, but has no effect"
        required: false
        schema:
          type: boolean
      - name: DlqPolicy
        in: query
        description: "A JSON object with `Enabled`. If that is true, also include `DeadLetterTargetQueue` (the name of another existing queue) and `MaxReceiveCount`"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
        "409":
          $ref: "#/components/responses/Exists"
  /?Action=SetQueueAttributes:
    post:
      tags:
      - Queues
      summary: Configure a queue
      description: Changes only the attributes in the request.
      operationId: SetQueueAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - SetQueueAttributes
      - name: QueueName
        in: query
        required: true
        schema:
          type: string
        example: invoices
      - name: DelaySeconds
        in: query
        description: The delay for messages that do not specify their own; default 0
        required: false
        schema:
          type: integer
          maximum: 604800
          minimum: 0
      - name: MaximumMessageSize
        in: query
        description: "In bytes, including the message's properties; default 65536"
        required: false
        schema:
          type: integer
          maximum: 65536
          minimum: 1024
      - name: MessageRetentionPeriod
        in: query
        description: In seconds; default 345600
        required: false
        schema:
          type: integer
          maximum: 604800
          minimum: 60
      - name: VisibilityTimeout
        in: query
        description: "How long a received message stays hidden, in seconds; default 30"
        required: false
        schema:
          type: integer
          maximum: 43200
          minimum: 1
        example: 60
      - name: PollingWaitSeconds
        in: query
        description: How long a receive waits by default; default 0
        required: false
        schema:
          type: integer
          maximum: 30
          minimum: 0
      - name: EnableLogging
        in: query
        description: "Stored, but has no effect"
        required: false
        schema:
          type: boolean
      - name: DlqPolicy
        in: query
        description: "A JSON object with `Enabled`. If that is true, also include `DeadLetterTargetQueue` (the name of another existing queue) and `MaxReceiveCount`"
        required: false
        schema:
          type: string
        example: "{\"Enabled\":false}"
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=GetQueueAttributes:
    post:
      tags:
      - Queues
      summary: Get a queue
      description: The three message counts are exact.
      operationId: GetQueueAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - GetQueueAttributes
      - name: QueueName
        in: query
        required: true
        schema:
          type: string
        example: invoices
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/QueueData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=ListQueue:
    post:
      tags:
      - Queues
      summary: List queues
      description: Sorted by name.
      operationId: ListQueue
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - ListQueue
      - name: QueueName
        in: query
        description: A name prefix
        required: false
        schema:
          type: string
      - name: QueueType
        in: query
        description: '`normal` or `fifo`'
        required: false
        schema:
          type: string
      - name: Tag.1.Key
        in: query
        description: "At most 128 characters. Use higher numbers, up to 20, for more tags"
        required: false
        schema:
          type: string
      - name: Tag.1.Value
        in: query
        description: "At most 128 characters. In a filter, an absent value matches any value"
        required: false
        schema:
          type: string
      - name: PageNum
        in: query
        description: 1 to 100000000; default 1. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
      - name: PageSize
        in: query
        description: 10 to 50; default 50. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
        example: 10
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/PageQueueData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=CreateTopic:
    post:
      tags:
      - Topics
      summary: Create a topic
      description: "If the topic already exists with the same attributes, it is left unchanged, including its tags. Omitted attributes are compared using their defaults."
      operationId: CreateTopic
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - CreateTopic
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: TopicType
        in: query
        description: Must be `normal`. FIFO topics are rejected
        required: false
        schema:
          type: string
          enum:
          - normal
          - fifo
      - name: Tag.1.Key
        in: query
        description: "At most 128 characters. Use higher numbers, up to 20, for more tags"
        required: false
        schema:
          type: string
      - name: Tag.1.Value
        in: query
        description: "At most 128 characters. In a filter, an absent value matches any value"
        required: false
        schema:
          type: string
      - name: MaxMessageSize
        in: query
        description: "In bytes, including the message's properties; default 65536"
        required: false
        schema:
          type: integer
          maximum: 65536
          minimum: 1024
      - name: EnableLogging
        in: query
        description: "Stored, but has no effect"
        required: false
        schema:
          type: boolean
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
        "409":
          $ref: "#/components/responses/Exists"
  /?Action=SetTopicAttributes:
    post:
      tags:
      - Topics
      summary: Configure a topic
      description: Changes only the attributes in the request.
      operationId: SetTopicAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - SetTopicAttributes
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: MaxMessageSize
        in: query
        description: "In bytes, including the message's properties; default 65536"
        required: false
        schema:
          type: integer
          maximum: 65536
          minimum: 1024
        example: 2048
      - name: EnableLogging
        in: query
        description: "Stored, but has no effect"
        required: false
        schema:
          type: boolean
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=GetTopicAttributes:
    post:
      tags:
      - Topics
      summary: Get a topic
      operationId: GetTopicAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - GetTopicAttributes
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/TopicData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=ListTopic:
    post:
      tags:
      - Topics
      summary: List topics
      description: Sorted by name.
      operationId: ListTopic
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - ListTopic
      - name: TopicName
        in: query
        description: A name prefix
        required: false
        schema:
          type: string
      - name: TopicType
        in: query
        description: "`normal`, or `fifo`, which matches no topic"
        required: false
        schema:
          type: string
          enum:
          - normal
          - fifo
      - name: Tag.1.Key
        in: query
        description: "At most 128 characters. Use higher numbers, up to 20, for more tags"
        required: false
        schema:
          type: string
      - name: Tag.1.Value
        in: query
        description: "At most 128 characters. In a filter, an absent value matches any value"
        required: false
        schema:
          type: string
      - name: PageNum
        in: query
        description: 1 to 100000000; default 1. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
      - name: PageSize
        in: query
        description: 10 to 50; default 50. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
        example: 10
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/PageTopicData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=Subscribe:
    post:
      tags:
      - Subscriptions
      summary: Subscribe an endpoint to a topic
      description: |-
        If the subscription already exists with the same attributes, it is left unchanged.

        If the server requires keys, you need permission to send to the subscribed queue and to the dead-letter queue, and an HTTP endpoint's host must be in `polyqueue.push.hosts`.
      operationId: Subscribe
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - Subscribe
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: SubscriptionName
        in: query
        required: true
        schema:
          type: string
        example: to-queue
      - name: PushType
        in: query
        description: "Messages are delivered for `http` and `queue`. For all other types, the server only writes a log line"
        required: true
        schema:
          type: string
          enum:
          - http
          - queue
          - email
          - alisms
          - mpush
          - dm
          - dysms
          - fc
          - eventbus
          - kafka
        example: queue
      - name: Endpoint
        in: query
        description: "For `http`, a URL. For `queue`, a queue name or `acs:mns:region:account:/queues/name`"
        required: true
        schema:
          type: string
        example: acs:mns:cn-local:1234567890123456:/queues/invoices
      - name: MessageTag
        in: query
        description: "Deliver only messages with this tag. Default: all messages"
        required: false
        schema:
          type: string
      - name: NotifyContentFormat
        in: query
        description: The envelope around each message; default `XML`. `SIMPLIFIED` means no envelope
        required: false
        schema:
          type: string
          enum:
          - XML
          - JSON
          - SIMPLIFIED
        example: SIMPLIFIED
      - name: NotifyStrategy
        in: query
        description: "`BACKOFF_RETRY`, the default: three retries within a minute. `EXPONENTIAL_DECAY_RETRY`: 176 retries within a day"
        required: false
        schema:
          type: string
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
      - name: DlqPolicy
        in: query
        description: "A JSON object with `Enabled`. If that is true, also include `DeadLetterTargetQueue`, the name of an existing queue that receives a message after its last retry fails"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      type: string
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
        "409":
          $ref: "#/components/responses/Exists"
  /?Action=SetSubscriptionAttributes:
    post:
      tags:
      - Subscriptions
      summary: Configure a subscription
      description: Changes only the attributes in the request.
      operationId: SetSubscriptionAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - SetSubscriptionAttributes
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: SubscriptionName
        in: query
        required: true
        schema:
          type: string
        example: to-queue
      - name: NotifyStrategy
        in: query
        description: "`BACKOFF_RETRY`, the default: three retries within a minute. `EXPONENTIAL_DECAY_RETRY`: 176 retries within a day"
        required: false
        schema:
          type: string
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
        example: EXPONENTIAL_DECAY_RETRY
      - name: DlqPolicy
        in: query
        description: "A JSON object with `Enabled`. If that is true, also include `DeadLetterTargetQueue`, the name of an existing queue that receives a message after its last retry fails"
        required: false
        schema:
          type: string
        example: "{\"Enabled\":false}"
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=GetSubscriptionAttributes:
    post:
      tags:
      - Subscriptions
      summary: Get a subscription
      operationId: GetSubscriptionAttributes
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - GetSubscriptionAttributes
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: SubscriptionName
        in: query
        required: true
        schema:
          type: string
        example: to-queue
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/SubscriptionData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=ListSubscriptionByTopic:
    post:
      tags:
      - Subscriptions
      summary: List subscriptions
      description: "Sorted by topic, and then by name."
      operationId: ListSubscriptionByTopic
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - ListSubscriptionByTopic
      - name: TopicName
        in: query
        description: "The topic name. Default: all topics"
        required: false
        schema:
          type: string
      - name: SubscriptionName
        in: query
        description: A name prefix
        required: false
        schema:
          type: string
      - name: EndpointType
        in: query
        description: The endpoint type
        required: false
        schema:
          type: string
          enum:
          - http
          - queue
          - email
          - alisms
          - mpush
          - dm
          - dysms
          - fc
          - eventbus
          - kafka
      - name: EndpointValue
        in: query
        description: "The endpoint. For a queue, you can also use its name"
        required: false
        schema:
          type: string
      - name: PageNum
        in: query
        description: 1 to 100000000; default 1. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
      - name: PageSize
        in: query
        description: 10 to 50; default 50. Other numbers are clamped to this range
        required: false
        schema:
          type: integer
        example: 10
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/PageSubscriptionData"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=TagResources:
    post:
      tags:
      - Tags
      summary: Add tags
      description: Overwrites existing tags with the same keys. Either all resources change or none do.
      operationId: TagResources
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - TagResources
      - name: ResourceType
        in: query
        required: true
        schema:
          type: string
          enum:
          - queue
          - topic
        example: queue
      - name: ResourceId.1
        in: query
        description: The names of up to 50 queues or topics
        required: true
        schema:
          type: string
        example: invoices
      - name: Tag.1.Key
        in: query
        description: "At most 128 characters. Use higher numbers, up to 20, for more tags"
        required: true
        schema:
          type: string
        example: stage
      - name: Tag.1.Value
        in: query
        description: "At most 128 characters. In a filter, an absent value matches any value"
        required: false
        schema:
          type: string
        example: test
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=UntagResources:
    post:
      tags:
      - Tags
      summary: Remove tags
      description: Keys that a resource does not have are ignored. Either all resources change or none do.
      operationId: UntagResources
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - UntagResources
      - name: ResourceType
        in: query
        required: true
        schema:
          type: string
          enum:
          - queue
          - topic
        example: queue
      - name: ResourceId.1
        in: query
        description: The names of up to 50 queues or topics
        required: true
        schema:
          type: string
        example: invoices
      - name: TagKey.1
        in: query
        description: The keys of the tags to remove
        required: false
        schema:
          type: string
        example: stage
      - name: All
        in: query
        description: Whether to remove all tags if there is no `TagKey`
        required: false
        schema:
          type: boolean
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=Unsubscribe:
    post:
      tags:
      - Cleaning up
      summary: Delete a subscription
      description: Also drops its undelivered messages. Succeeds even if the subscription or the topic does not exist.
      operationId: Unsubscribe
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - Unsubscribe
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - name: SubscriptionName
        in: query
        required: true
        schema:
          type: string
        example: to-queue
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=DeleteTopic:
    post:
      tags:
      - Cleaning up
      summary: Delete a topic and its subscriptions
      description: Succeeds even if it does not exist.
      operationId: DeleteTopic
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - DeleteTopic
      - name: TopicName
        in: query
        required: true
        schema:
          type: string
        example: billing
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
  /?Action=DeleteQueue:
    post:
      tags:
      - Cleaning up
      summary: Delete a queue and its messages
      description: Succeeds even if it does not exist.
      operationId: DeleteQueue
      parameters:
      - name: Action
        in: query
        required: true
        schema:
          type: string
          enum:
          - DeleteQueue
      - name: QueueName
        in: query
        required: true
        schema:
          type: string
        example: invoices
      - $ref: "#/components/parameters/Version"
      responses:
        "200":
          description: Success
          content:
            application/json:
              schema:
                allOf:
                - $ref: "#/components/schemas/Success"
                - type: object
                  properties:
                    Data:
                      $ref: "#/components/schemas/Acknowledgement"
                  required:
                  - Data
        "400":
          $ref: "#/components/responses/BadRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NotFound"
        "500":
          $ref: "#/components/responses/ServerError"
components:
  schemas:
    Acknowledgement:
      type: object
      description: The result of an action that returns nothing.
      properties:
        Code:
          type: integer
          format: int32
        Success:
          type: boolean
      required:
      - Code
      - Success
    DlqPolicyData:
      type: object
      description: A dead-letter policy. A disabled policy has no other fields.
      properties:
        Enabled:
          type: boolean
        DeadLetterTargetQueue:
          type: string
        MaxReceiveCount:
          type: string
          description: "Only for queues: how many times a message is delivered before it moves to the dead-letter queue. The number is returned as a string"
      required:
      - Enabled
    Error:
      type: object
      properties:
        RequestId:
          type: string
        HostId:
          type: string
          description: The scheme and host that the request was sent to
        Code:
          type: string
          description: A machine-readable error code
        Message:
          type: string
          description: A human-readable message. Its wording can change
        StringToSign:
          type: string
          description: "Only for `SignatureDoesNotMatch`: the text that the signature should cover"
      required:
      - Code
      - HostId
      - Message
      - RequestId
    PageQueueData:
      type: object
      description: One page of results.
      properties:
        PageData:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/QueueData"
        PageNum:
          type: integer
          format: int32
        PageSize:
          type: integer
          format: int32
        Size:
          type: integer
          format: int32
          description: The number of entries on this page
        Total:
          type: integer
          format: int64
          description: The number of entries on all pages
        Pages:
          type: integer
          format: int64
          description: The number of pages
      required:
      - PageData
      - PageNum
      - PageSize
      - Pages
      - Size
      - Total
    PageSubscriptionData:
      type: object
      description: One page of results.
      properties:
        PageData:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/SubscriptionData"
        PageNum:
          type: integer
          format: int32
        PageSize:
          type: integer
          format: int32
        Size:
          type: integer
          format: int32
          description: The number of entries on this page
        Total:
          type: integer
          format: int64
          description: The number of entries on all pages
        Pages:
          type: integer
          format: int64
          description: The number of pages
      required:
      - PageData
      - PageNum
      - PageSize
      - Pages
      - Size
      - Total
    PageTopicData:
      type: object
      description: One page of results.
      properties:
        PageData:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/TopicData"
        PageNum:
          type: integer
          format: int32
        PageSize:
          type: integer
          format: int32
        Size:
          type: integer
          format: int32
          description: The number of entries on this page
        Total:
          type: integer
          format: int64
          description: The number of entries on all pages
        Pages:
          type: integer
          format: int64
          description: The number of pages
      required:
      - PageData
      - PageNum
      - PageSize
      - Pages
      - Size
      - Total
    QueueData:
      type: object
      description: A queue with its attributes and message counts.
      properties:
        QueueName:
          type: string
        QueueType:
          type: string
          description: '`normal` or `fifo`'
        QueueUrl:
          type: string
          description: The queue's URL in the XML API (version 2015-06-06)
        QueueInternalUrl:
          type: string
          description: The same as `QueueUrl`
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
        DelaySeconds:
          type: integer
          format: int64
        MaximumMessageSize:
          type: integer
          format: int32
          description: In bytes
        MessageRetentionPeriod:
          type: integer
          format: int64
          description: In seconds
        VisibilityTimeout:
          type: integer
          format: int64
          description: In seconds
        PollingWaitSeconds:
          type: integer
          format: int64
        ActiveMessages:
          type: integer
          format: int64
          description: Messages that can be received
        InactiveMessages:
          type: integer
          format: int64
          description: Messages that were received and are still hidden
        DelayMessages:
          type: integer
          format: int64
          description: Messages that are delayed and have never been received
        LoggingEnabled:
          type: boolean
        DlqPolicy:
          $ref: "#/components/schemas/DlqPolicyData"
        Tags:
          type: array
          items:
            $ref: "#/components/schemas/TagData"
      required:
      - ActiveMessages
      - CreateTime
      - DelayMessages
      - DelaySeconds
      - DlqPolicy
      - InactiveMessages
      - LastModifyTime
      - LoggingEnabled
      - MaximumMessageSize
      - MessageRetentionPeriod
      - PollingWaitSeconds
      - QueueInternalUrl
      - QueueName
      - QueueType
      - QueueUrl
      - Tags
      - VisibilityTimeout
    SubscriptionData:
      type: object
      description: A subscription with its attributes.
      properties:
        SubscriptionName:
          type: string
        SubscriptionURL:
          type: string
          description: The subscription's URL in the XML API (version 2015-06-06)
        TopicName:
          type: string
        TopicOwner:
          type: string
          description: The topic's account
        Endpoint:
          type: string
          description: "The endpoint, exactly as you specified it"
        FilterTag:
          type: string
          description: Absent if the subscription receives all messages
        NotifyStrategy:
          type: string
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
        NotifyContentFormat:
          type: string
          enum:
          - XML
          - JSON
          - SIMPLIFIED
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
        DlqPolicy:
          $ref: "#/components/schemas/DlqPolicyData"
      required:
      - CreateTime
      - DlqPolicy
      - Endpoint
      - LastModifyTime
      - NotifyContentFormat
      - NotifyStrategy
      - SubscriptionName
      - SubscriptionURL
      - TopicName
      - TopicOwner
    Success:
      type: object
      description: The envelope around every result.
      properties:
        RequestId:
          type: string
        Code:
          type: integer
          enum:
          - 200
        Status:
          type: string
          enum:
          - Success
        Message:
          type: string
        Success:
          type: boolean
          enum:
          - true
      required:
      - Code
      - Message
      - RequestId
      - Status
      - Success
    TagData:
      type: object
      description: A tag on a queue or topic.
      properties:
        TagKey:
          type: string
        TagValue:
          type: string
      required:
      - TagKey
      - TagValue
    TopicData:
      type: object
      description: A topic with its attributes.
      properties:
        TopicName:
          type: string
        TopicType:
          type: string
          description: Always `normal`
        TopicUrl:
          type: string
          description: The topic's URL in the XML API (version 2015-06-06)
        TopicInnerUrl:
          type: string
          description: The same as `TopicUrl`
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
        MaxMessageSize:
          type: integer
          format: int32
          description: In bytes
        MessageRetentionPeriod:
          type: integer
          format: int64
          description: "In seconds, always one day"
        MessageCount:
          type: integer
          format: int64
          description: Messages that some subscriptions have not received yet
        LoggingEnabled:
          type: boolean
        Tags:
          type: array
          items:
            $ref: "#/components/schemas/TagData"
      required:
      - CreateTime
      - LastModifyTime
      - LoggingEnabled
      - MaxMessageSize
      - MessageCount
      - MessageRetentionPeriod
      - Tags
      - TopicInnerUrl
      - TopicName
      - TopicType
      - TopicUrl
  responses:
    BadRequest:
      description: "`Missing<Name>`, `InvalidArgument`, `EndpointInvalid`, an invalid name, `InvalidVersion`, `Throttling`, or a signature error: `SignatureDoesNotMatch`, `IncompleteSignature`, `InvalidTimeStamp.Expired`, `InvalidTimeStamp.Format`"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    Denied:
      description: "`AccessDenied`: the key is not allowed to use the action, the account, or a queue or topic named in the request"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    NotFound:
      description: "`QueueNotExist`, `TopicNotExist`, `SubscriptionNotExist` or `InvalidAccessKeyId.NotFound`"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    Exists:
      description: "`QueueAlreadyExist`, `TopicAlreadyExist` or `SubscriptionAlreadyExist`: the resource already exists with different attributes"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    ServerError:
      description: "`InternalError`, which you can retry, or `InternalServerError`"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
  parameters:
    Version:
      name: Version
      in: query
      description: "Distinguishes this API from SQS, which uses the same action names"
      required: true
      schema:
        type: string
        enum:
        - 2022-01-19
  securitySchemes:
    acs3:
      type: apiKey
      description: "`ACS3-HMAC-SHA256 Credential=<key id>,SignedHeaders=<names>,Signature=<signature>`, as Alibaba Cloud's clients generate it. This page cannot sign requests, so it works only if the server has no keys configured."
      name: Authorization
      in: header
    rpc:
      type: apiKey
      description: "RPC signature version 1, with the parameters `AccessKeyId` and `Timestamp`."
      name: Signature
      in: query
x-operation-order:
- CreateQueue
- SetQueueAttributes
- GetQueueAttributes
- ListQueue
- CreateTopic
- SetTopicAttributes
- GetTopicAttributes
- ListTopic
- Subscribe
- SetSubscriptionAttributes
- GetSubscriptionAttributes
- ListSubscriptionByTopic
- TagResources
- UntagResources
- Unsubscribe
- DeleteTopic
- DeleteQueue
