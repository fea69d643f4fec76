def handler(event, context):
    """Bills the amount in each message, and reports those that hold none as failed."""
    failures = []
    for record in event["Records"]:
        if record["body"].isdigit():
            print(f"Billed {record['body']}")
        else:
            failures.append({"itemIdentifier": record["messageId"]})
    return {"batchItemFailures": failures}
