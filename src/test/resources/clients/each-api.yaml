sqs: {queues: [{name: sqs}]}
oci: {compartmentId: shop, queues: [{displayName: oci}]}
mns: {queues: [{name: mns}]}
