name: Different response than the real service
description: Amazon SQS, OCI Queue or Alibaba Cloud MNS responds to a request differently than Polyqueue.
labels: [wire]
body:
  - type: dropdown
    id: service
    attributes:
      label: Which service?
      options:
        - Amazon SQS
        - OCI Queue
        - Alibaba Cloud MNS
    validations:
      required: true
  - type: input
    id: client
    attributes:
      label: Which client and version?
      placeholder: AWS SDK for Java 2.61.10, or curl
    validations:
      required: true
  - type: textarea
    id: request
    attributes:
      label: Request
      description: The code that makes the call or, better, the HTTP request. Remove keys and signatures.
    validations:
      required: true
  - type: textarea
    id: real
    attributes:
      label: The real service's response
      description: Status, relevant headers and body, or the exception that the client throws. When did you see it?
    validations:
      required: true
  - type: textarea
    id: ours
    attributes:
      label: Polyqueue's response
    validations:
      required: true
  - type: input
    id: source
    attributes:
      label: Where is it documented?
      description: A link to the service's documentation, if any.
  - type: input
    id: version
    attributes:
      label: Which Polyqueue version?
    validations:
      required: true
