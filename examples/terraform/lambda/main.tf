variable "changed" {
  description = "Apply with false and then with true, to remove the filter and the scaling limit, and to disable the mapping"
  default     = false
}

resource "aws_sqs_queue" "orders" {
  name = "orders-to-bill"
}

# Polyqueue runs no code, so there is no aws_lambda_function. The server needs an endpoint for the function,
# from a queue file or from POLYQUEUE_LAMBDA_ENDPOINT.
resource "aws_lambda_event_source_mapping" "billing" {
  event_source_arn                   = aws_sqs_queue.orders.arn
  function_name                      = "billing"
  enabled                            = !var.changed
  batch_size                         = var.changed ? 5 : 100
  maximum_batching_window_in_seconds = var.changed ? 0 : 2
  function_response_types            = var.changed ? [] : ["ReportBatchItemFailures"]
  tags                               = var.changed ? { team = "sales" } : { team = "shop", temporary = "yes" }

  dynamic "filter_criteria" {
    for_each = var.changed ? [] : ["once"]
    content {
      filter {
        pattern = jsonencode({ body = { kind = ["order"] } })
      }
    }
  }

  dynamic "scaling_config" {
    for_each = var.changed ? [] : ["once"]
    content {
      maximum_concurrency = 2
    }
  }
}

output "uuid" {
  value = aws_lambda_event_source_mapping.billing.uuid
}

output "tags" {
  value = jsonencode(aws_lambda_event_source_mapping.billing.tags_all)
}
