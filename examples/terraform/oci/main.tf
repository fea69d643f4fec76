variable "changed" {
  description = "Apply with false and then with true, to change everything that can be changed in place"
  default     = false
}

locals {
  compartment = var.changed ? "ocid1.compartment.oc1..production" : "ocid1.compartment.oc1..staging"
}

resource "oci_queue_queue" "orders" {
  compartment_id                   = local.compartment
  display_name                     = var.changed ? "all-orders" : "orders"
  retention_in_seconds             = 3600
  visibility_in_seconds            = var.changed ? 60 : 45
  timeout_in_seconds               = var.changed ? 0 : 20
  dead_letter_queue_delivery_count = var.changed ? 0 : 5
  channel_consumption_limit        = var.changed ? 100 : 50
  custom_encryption_key_id         = var.changed ? "ocid1.key.oc1..second" : "ocid1.key.oc1..first"
  freeform_tags                    = var.changed ? { team = "sales" } : { team = "shop", temporary = "yes" }
  defined_tags                     = { "operations.cost-center" = var.changed ? "43" : "42" }

  # Purges the queue whenever the number is raised
  purge_trigger = var.changed ? 2 : 1
  purge_type    = "BOTH"
}

resource "oci_queue_queue" "bills" {
  compartment_id        = local.compartment
  display_name          = "bills"
  visibility_in_seconds = var.changed ? 60 : 30

  capabilities {
    type = "CONSUMER_GROUPS"
  }
}

resource "oci_queue_queue" "reports" {
  compartment_id        = local.compartment
  display_name          = "reports"
  visibility_in_seconds = var.changed ? 60 : 30

  capabilities {
    type = "LARGE_MESSAGES"
  }
  capabilities {
    type                                                    = "CONSUMER_GROUPS"
    is_primary_consumer_group_enabled                       = true
    primary_consumer_group_display_name                     = "archive"
    primary_consumer_group_dead_letter_queue_delivery_count = 10
    primary_consumer_group_filter                           = ""
  }
}

resource "oci_queue_queue" "events" {
  compartment_id = local.compartment
  display_name   = "events"

  # A capability can also be added later
  dynamic "capabilities" {
    for_each = var.changed ? ["CONSUMER_GROUPS"] : []
    content {
      type = capabilities.value
    }
  }
}

resource "oci_queue_consumer_group" "audit" {
  queue_id     = oci_queue_queue.bills.id
  display_name = "audit"
}

resource "oci_queue_consumer_group" "expenses" {
  queue_id                         = oci_queue_queue.bills.id
  display_name                     = var.changed ? "large-expenses" : "expenses"
  consumer_group_filter            = var.changed ? ":type = \"expense\" AND :amount > 1000" : ":type = \"expense\""
  is_enabled                       = !var.changed
  dead_letter_queue_delivery_count = var.changed ? 5 : 3
  freeform_tags                    = { team = var.changed ? "finance" : "billing" }
  defined_tags                     = { "operations.cost-center" = var.changed ? "43" : "42" }
}

data "oci_queue_queue" "orders" {
  queue_id = oci_queue_queue.orders.id
}

data "oci_queue_queues" "bills" {
  compartment_id = oci_queue_queue.bills.compartment_id
  display_name   = oci_queue_queue.bills.display_name
  state          = "ACTIVE"
}

data "oci_queue_consumer_group" "expenses" {
  consumer_group_id = oci_queue_consumer_group.expenses.id
}

data "oci_queue_consumer_groups" "of_bills" {
  queue_id   = oci_queue_queue.bills.id
  depends_on = [oci_queue_consumer_group.audit, oci_queue_consumer_group.expenses]
}

output "orders" {
  value = data.oci_queue_queue.orders.id
}

output "messages_endpoint" {
  value = data.oci_queue_queue.orders.messages_endpoint
}

output "bills" {
  value = one(data.oci_queue_queues.bills.queue_collection[0].items).id
}

output "expenses" {
  value = data.oci_queue_consumer_group.expenses.id
}

output "consumer_groups" {
  value = join(", ", sort([
    for group in data.oci_queue_consumer_groups.of_bills.consumer_group_collection[0].items : "${group.display_name} ${group.state}"
  ]))
}

output "audit" {
  value = oci_queue_consumer_group.audit.id
}
