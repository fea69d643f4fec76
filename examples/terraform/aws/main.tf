variable "changed" {
  description = "Apply with false and then with true, to change everything that can be changed in place"
  default     = false
}

resource "aws_sqs_queue" "orders" {
  name                       = "orders"
  delay_seconds              = var.changed ? 0 : 5
  max_message_size           = var.changed ? 1048576 : 2048
  message_retention_seconds  = var.changed ? 1209600 : 3600
  receive_wait_time_seconds  = var.changed ? 20 : 10
  visibility_timeout_seconds = var.changed ? 60 : 45
  sqs_managed_sse_enabled    = !var.changed
  tags                       = var.changed ? { team = "sales" } : { team = "shop", temporary = "yes" }
}

resource "aws_sqs_queue" "dead_orders" {
  name                              = "orders-dead"
  kms_master_key_id                 = "alias/aws/sqs"
  kms_data_key_reuse_period_seconds = var.changed ? 600 : 300
}

resource "aws_sqs_queue" "payments" {
  name                        = "payments.fifo"
  fifo_queue                  = true
  content_based_deduplication = !var.changed
  deduplication_scope         = var.changed ? "messageGroup" : "queue"
  fifo_throughput_limit       = var.changed ? "perMessageGroupId" : "perQueue"
}

resource "aws_sqs_queue_redrive_policy" "orders" {
  queue_url = aws_sqs_queue.orders.url
  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.dead_orders.arn
    maxReceiveCount     = var.changed ? 5 : 3
  })
}

resource "aws_sqs_queue_redrive_allow_policy" "dead_orders" {
  queue_url = aws_sqs_queue.dead_orders.url
  redrive_allow_policy = (var.changed
    ? jsonencode({ redrivePermission = "allowAll" })
    : jsonencode({ redrivePermission = "byQueue", sourceQueueArns = [aws_sqs_queue.orders.arn] })
  )
}

data "aws_iam_policy_document" "orders" {
  statement {
    actions   = var.changed ? ["sqs:SendMessage", "sqs:GetQueueUrl"] : ["sqs:SendMessage"]
    resources = [aws_sqs_queue.orders.arn]
    principals {
      type        = "AWS"
      identifiers = ["arn:aws:iam::111111111111:root"]
    }
  }
}

resource "aws_sqs_queue_policy" "orders" {
  queue_url = aws_sqs_queue.orders.url
  policy    = data.aws_iam_policy_document.orders.json
}

data "aws_sqs_queue" "orders" {
  name       = "orders"
  depends_on = [aws_sqs_queue.orders]
}

data "aws_sqs_queues" "orders" {
  queue_name_prefix = "orders"
  depends_on        = [aws_sqs_queue.orders, aws_sqs_queue.dead_orders]
}

output "orders" {
  value = data.aws_sqs_queue.orders.url
}

output "tags" {
  value = jsonencode(data.aws_sqs_queue.orders.tags)
}

output "queues" {
  value = join(", ", sort([for url in data.aws_sqs_queues.orders.queue_urls : basename(url)]))
}
