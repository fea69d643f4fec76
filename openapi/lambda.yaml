# Polyqueue's Lambda API. The examples can be tried in this order.
openapi: 3.1.0
info:
  title: Polyqueue as AWS Lambda
  version: "2015-03-31"
  summary: AWS Lambda event source mappings, and the calls that scripts use to manage functions.
  description: |
    Polyqueue does not run function code. An event source mapping polls an SQS queue as Lambda does, and posts the
    events to the function's endpoint. You set that endpoint in a queue file or with `POLYQUEUE_LAMBDA_ENDPOINT`.

    You can run the examples from top to bottom. They need an endpoint for the `billing` function, and a queue named
    `invoices`, which you can create in the *Amazon SQS* document. Swagger UI replaces `uuid-of-a-mapping` with the
    `UUID` from *CreateEventSourceMapping*, unless you type your own value.

    * **Credentials**, accounts and regions work as they do for SQS. Sign requests for the `lambda` service.
    * **Error names** are in the `x-amzn-ErrorType` header.
    * **All other Lambda operations**, such as *Invoke*, fail with `ServiceNotSupported`.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
externalDocs:
  description: AWS Lambda API Reference
  url: https://docs.aws.amazon.com/lambda/latest/api/welcome.html
servers:
  - url: ..
    description: The server that served this page
x-placeholders:
  uuid-of-a-mapping:
    - {operation: CreateEventSourceMapping, pointer: /UUID}
security:
  - {}
  - signature: []
tags:
  - name: Functions
    description: These calls succeed for any function that has an endpoint. Only its name and timeout are stored
  - name: Event source mappings
    description: Invoke a function with a queue's messages
  - name: Tags
    description: Only mappings can be tagged
  - name: Cleaning up
    description: Delete mappings and functions

paths:
  /2015-03-31/functions:
    post:
      operationId: CreateFunction
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html
      tags: [Functions]
      summary: Register a function that has an endpoint
      description: >-
        Only the name and the timeout are stored, and a second call replaces them. The zip file can be up to 50 MiB, and
        is discarded. You can create up to 1,000 functions per account.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CreateFunctionRequest'}
            examples:
              function:
                summary: A function
                value: {FunctionName: billing, Role: 'arn:aws:iam::000000000000:role/any', Code: {ZipFile: UEsFBg==}}
              refusedName:
                summary: A name with a space
                value: {FunctionName: 'two words'}
      responses:
        '201':
          description: The function has an endpoint
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Function'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: ListFunctions
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_ListFunctions.html
      tags: [Functions]
      summary: List the functions created through the API or declared in queue files
      parameters:
        - name: Marker
          in: query
          description: The `NextMarker` from the previous page
          schema: {type: string}
        - name: MaxItems
          in: query
          description: No more than 50 are returned
          schema: {type: integer, minimum: 1, maximum: 10000}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Functions'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/functions/{FunctionName}:
    parameters:
      - $ref: '#/components/parameters/FunctionName'
    get:
      operationId: GetFunction
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_GetFunction.html
      tags: [Functions]
      summary: Describe a function
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FunctionDescription'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: DeleteFunction
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_DeleteFunction.html
      tags: [Cleaning up]
      summary: Unregister a function
      description: >-
        Succeeds for any function that has an endpoint. Its mappings, its subscriptions and its declaration in a queue
        file are kept.
      parameters:
        - name: Qualifier
          in: query
          description: A function version. If you specify one, nothing is deleted
          schema: {type: string}
      responses:
        '204':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/functions/{FunctionName}/configuration:
    parameters:
      - $ref: '#/components/parameters/FunctionName'
    get:
      operationId: GetFunctionConfiguration
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_GetFunctionConfiguration.html
      tags: [Functions]
      summary: Get only a function's configuration
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Function'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    put:
      operationId: UpdateFunctionConfiguration
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_UpdateFunctionConfiguration.html
      tags: [Functions]
      summary: Change a function's timeout (other settings are ignored)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UpdateFunctionConfigurationRequest'}
            examples:
              memory:
                summary: More memory and time
                value: {MemorySize: 512, Timeout: 10}
              refusedList:
                summary: A body that is not an object
                value: []
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Function'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/functions/{FunctionName}/code:
    parameters:
      - $ref: '#/components/parameters/FunctionName'
    put:
      operationId: UpdateFunctionCode
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_UpdateFunctionCode.html
      tags: [Functions]
      summary: Upload code (accepted but ignored)
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Ignored'}
            examples:
              zip:
                summary: A zip file
                value: {ZipFile: UEsFBg==}
              refusedList:
                summary: A body that is not an object
                value: []
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Function'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/functions/{FunctionName}/policy:
    parameters:
      - $ref: '#/components/parameters/FunctionName'
    post:
      operationId: AddPermission
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_AddPermission.html
      tags: [Functions]
      summary: Add a permission (accepted but ignored)
      description: >-
        Topics and queues need no permission to invoke a function. The exception is a subscription that a template
        declares with its function, and only a template can give it the permission.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddPermissionRequest'}
            examples:
              topics:
                summary: For topics
                value: {StatementId: topics, Action: 'lambda:InvokeFunction', Principal: sns.amazonaws.com}
              refusedPrincipal:
                summary: No principal
                value: {StatementId: topics, Action: 'lambda:InvokeFunction'}
      responses:
        '201':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Permission'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/event-source-mappings:
    post:
      operationId: CreateEventSourceMapping
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html
      tags: [Event source mappings]
      summary: Map a queue to a function
      description: >-
        The mapping is active immediately, even though the response says `Creating`. If the server has keys configured,
        the caller needs the `ReceiveMessage` and `DeleteMessage` permissions on the queue, and the mapping pauses
        whenever the caller's key does not have them.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CreateEventSourceMappingRequest'}
            examples:
              mapping:
                summary: With partial failures and a filter
                value:
                  FunctionName: billing
                  EventSourceArn: 'arn:aws:sqs:us-east-1:000000000000:invoices'
                  BatchSize: 5
                  FunctionResponseTypes: [ReportBatchItemFailures]
                  FilterCriteria: {Filters: [{Pattern: '{"body":{"kind":["order"]}}'}]}
                  Tags: {team: billing}
              refusedBatch:
                summary: A large batch without a batching window
                value: {FunctionName: reports, EventSourceArn: 'arn:aws:sqs:us-east-1:000000000000:invoices', BatchSize: 100}
      responses:
        '202':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventSourceMapping'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: ListEventSourceMappings
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_ListEventSourceMappings.html
      tags: [Event source mappings]
      summary: List mappings
      parameters:
        - name: EventSourceArn
          in: query
          description: Return only this queue's mappings
          schema: {type: string}
        - name: FunctionName
          in: query
          description: Return only this function's mappings
          schema: {type: string}
        - name: Marker
          in: query
          description: The `NextMarker` from the previous page
          schema: {type: string}
        - name: MaxItems
          in: query
          description: No more than 100 are returned
          schema: {type: integer, minimum: 1, maximum: 10000}
          example: 10
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventSourceMappings'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2015-03-31/event-source-mappings/{UUID}:
    parameters:
      - $ref: '#/components/parameters/UUID'
    get:
      operationId: GetEventSourceMapping
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_GetEventSourceMapping.html
      tags: [Event source mappings]
      summary: Describe a mapping
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventSourceMapping'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    put:
      operationId: UpdateEventSourceMapping
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_UpdateEventSourceMapping.html
      tags: [Event source mappings]
      summary: Change a mapping
      description: >-
        Omitted fields keep their values. Pass `{}` to remove a structure, or `[]` to remove the response types. If the
        server has keys configured, the caller needs the `ReceiveMessage` and `DeleteMessage` permissions on the queue,
        and becomes the mapping's owner.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MappingMembers'}
            examples:
              disable:
                summary: Stop polling, and remove the filter
                value: {Enabled: false, FilterCriteria: {}}
              refusedConcurrency:
                summary: A concurrency limit that is too low
                value: {ScalingConfig: {MaximumConcurrency: 1}}
      responses:
        '202':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventSourceMapping'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: DeleteEventSourceMapping
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_DeleteEventSourceMapping.html
      tags: [Cleaning up]
      summary: Delete a mapping
      description: >-
        Running invocations finish and their results still apply. A batch that is waiting to be invoked returns to the
        queue.
      responses:
        '202':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventSourceMapping'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /2017-03-31/tags/{Resource}:
    parameters:
      - $ref: '#/components/parameters/Resource'
    post:
      operationId: TagResource
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_TagResource.html
      tags: [Tags]
      summary: Add or replace tags
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Tagged'}
            examples:
              stage:
                summary: One tag
                value: {Tags: {stage: test}}
              refusedKey:
                summary: An empty key
                value: {Tags: {'': test}}
      responses:
        '204':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: ListTags
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_ListTags.html
      tags: [Tags]
      summary: List tags
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Tagged'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: UntagResource
      externalDocs:
        url: https://docs.aws.amazon.com/lambda/latest/api/API_UntagResource.html
      tags: [Tags]
      summary: Remove tags
      parameters:
        - name: tagKeys
          in: query
          required: true
          description: A tag key. Repeat the parameter to remove more than one tag
          schema: {type: string}
          example: stage
      responses:
        '204':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        Signature version 4, such as `AWS4-HMAC-SHA256 Credential=111122223333/20260101/eu-west-1/lambda/aws4_request,
        SignedHeaders=host, Signature=0`. If the server has no keys configured, only the access key ID and the region
        are used.

  parameters:
    FunctionName:
      name: FunctionName
      in: path
      required: true
      description: The function's name or ARN
      schema: {type: string}
      example: billing
    UUID:
      name: UUID
      in: path
      required: true
      schema: {type: string}
      example: uuid-of-a-mapping
    Resource:
      name: Resource
      in: path
      required: true
      description: The mapping's `EventSourceMappingArn`
      schema: {type: string}
      example: 'arn:aws:lambda:us-east-1:000000000000:event-source-mapping:uuid-of-a-mapping'

  headers:
    RequestId:
      required: true
      schema: {type: string, format: uuid}
    ErrorType:
      description: The error name
      required: true
      schema: {type: string}

  responses:
    Refused:
      description: '`InvalidParameterValueException`, `SerializationException` or `IncompleteSignatureException`'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Forbidden:
      description: '`AccessDeniedException`, or a signature error'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    NotFound:
      description: '`ResourceNotFoundException`'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Conflict:
      description: '`ResourceConflictException`: the queue is already mapped to this function'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    TooLarge:
      description: '`RequestTooLargeException`: the body exceeds 16 MiB, not counting the zip file, or the zip file exceeds about 50 MiB'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Throttled:
      description: '`TooManyRequestsException`'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    ServerError:
      description: '`ServiceException` or `ServiceUnavailable`'
      headers: {x-amzn-ErrorType: {$ref: '#/components/headers/ErrorType'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}

  schemas:
    Error:
      type: object
      required: [Type]
      additionalProperties: false
      properties:
        Type: {type: string, enum: [User, Service]}
        message: {type: string}
        Message: {type: string, description: Replaces `message` in 404 responses and server errors}
    Ignored:
      type: object
      description: All fields are ignored
    CreateFunctionRequest:
      type: object
      required: [FunctionName]
      properties:
        FunctionName: {type: string, description: 'Up to 64 letters, digits, hyphens and underscores, or an ARN'}
        Timeout: {$ref: '#/components/schemas/Timeout'}
    UpdateFunctionConfigurationRequest:
      type: object
      properties:
        Timeout: {$ref: '#/components/schemas/Timeout'}
    Timeout:
      type: integer
      minimum: 1
      maximum: 5400
      description: Seconds. A queue with a shorter visibility timeout cannot be mapped to the function
    Function:
      type: object
      required: [FunctionName, FunctionArn, State, LastUpdateStatus]
      additionalProperties: false
      properties:
        FunctionName: {type: string}
        FunctionArn: {type: string}
        Timeout: {$ref: '#/components/schemas/Timeout'}
        State: {type: string, const: Active}
        LastUpdateStatus: {type: string, const: Successful}
    Functions:
      type: object
      required: [Functions]
      additionalProperties: false
      properties:
        Functions:
          type: array
          items: {$ref: '#/components/schemas/Function'}
        NextMarker: {type: string, description: Absent on the last page}
    FunctionDescription:
      type: object
      required: [Configuration]
      additionalProperties: false
      properties:
        Configuration: {$ref: '#/components/schemas/Function'}
    AddPermissionRequest:
      type: object
      required: [StatementId, Action, Principal]
      properties:
        StatementId: {type: string, maxLength: 256}
        Action: {type: string, maxLength: 256}
        Principal: {type: string, maxLength: 256}
    Permission:
      type: object
      required: [Statement]
      additionalProperties: false
      properties:
        Statement: {type: string, description: 'A policy statement, in JSON'}
    Tags:
      type: object
      description: Up to 50, with keys of 1 to 128 characters and values of up to 256
      additionalProperties: {type: string}
    Tagged:
      type: object
      required: [Tags]
      properties:
        Tags: {$ref: '#/components/schemas/Tags'}
    MappingSettings:
      type: object
      properties:
        BatchSize:
          type: integer
          minimum: 1
          maximum: 10000
          description: Default 10. A value above 10 requires a batching window
        MaximumBatchingWindowInSeconds:
          type: integer
          minimum: 0
          maximum: 300
          description: Default 0. For a FIFO queue, a window requires `ProvisionedPollerConfig`
        FunctionResponseTypes:
          type: array
          items: {type: string, enum: [ReportBatchItemFailures]}
        FilterCriteria:
          type: object
          description: A message that matches no pattern is deleted without an invocation
          properties:
            Filters:
              type: array
              maxItems: 10
              items:
                type: object
                properties:
                  Pattern: {type: string, maxLength: 4096, description: A pattern in EventBridge syntax}
        ScalingConfig:
          type: object
          properties:
            MaximumConcurrency: {type: integer, minimum: 2, maximum: 1000}
        KMSKeyArn: {type: string, description: 'Stored, but has no effect'}
        MetricsConfig:
          type: object
          description: Stored, but has no effect
          properties:
            Metrics: {type: array, items: {type: string, enum: [EventCount]}}
        ProvisionedPollerConfig:
          type: object
          description: With either number, a FIFO queue can have a batching window and batches above 10. It has no other effect
          properties:
            MinimumPollers: {type: integer, minimum: 2, maximum: 200}
            MaximumPollers: {type: integer, minimum: 2, maximum: 10000}
    MappingMembers:
      allOf:
        - type: object
          properties:
            FunctionName: {type: string, description: 'A name, an ARN, or `<account>:function:<name>`'}
            Enabled: {type: boolean, description: True by default}
        - $ref: '#/components/schemas/MappingSettings'
    CreateEventSourceMappingRequest:
      allOf:
        - type: object
          required: [FunctionName, EventSourceArn]
          properties:
            EventSourceArn: {type: string, description: An SQS queue in the request's account and region}
            Tags: {$ref: '#/components/schemas/Tags'}
        - $ref: '#/components/schemas/MappingMembers'
    EventSourceMapping:
      unevaluatedProperties: false
      allOf:
        - type: object
          required: [UUID, EventSourceMappingArn, EventSourceArn, FunctionArn, LastModified, State, StateTransitionReason,
                     FunctionResponseTypes]
          properties:
            UUID: {type: string, format: uuid}
            EventSourceMappingArn: {type: string}
            EventSourceArn: {type: string}
            FunctionArn: {type: string}
            LastModified: {type: number, description: Seconds since 1970}
            State: {type: string, enum: [Creating, Enabling, Enabled, Disabling, Disabled, Updating, Deleting]}
            StateTransitionReason: {type: string, const: USER_INITIATED}
        - $ref: '#/components/schemas/MappingSettings'
    EventSourceMappings:
      type: object
      required: [EventSourceMappings]
      additionalProperties: false
      properties:
        EventSourceMappings:
          type: array
          items: {$ref: '#/components/schemas/EventSourceMapping'}
        NextMarker: {type: string, description: Absent on the last page}
