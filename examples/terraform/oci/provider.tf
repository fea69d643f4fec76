# The provider has no argument for an endpoint. It takes it from the environment:
#   export CLIENT_HOST_OVERRIDES=oci_queue.QueueAdminClient=http://localhost:9324
terraform {
  required_providers {
    oci = {
      source  = "oracle/oci"
      version = ">= 8.3"
    }
  }
}

variable "private_key_path" {
  description = "Any RSA key, such as that of `openssl genrsa -out key.pem 2048`"
  default     = "key.pem"
}

variable "account" {
  description = "Each tenancy of 12 digits has its own queues. All others share theirs"
  default     = "local"
}

provider "oci" {
  tenancy_ocid     = "ocid1.tenancy.oc1..${var.account}"
  user_ocid        = "ocid1.user.oc1..local"
  fingerprint      = "00:00"
  private_key_path = var.private_key_path
  region           = "us-ashburn-1"
}
