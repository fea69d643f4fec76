terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 6.0"
    }
  }
}

variable "endpoint" {
  default = "http://localhost:9324"
}

variable "account" {
  description = "An access key of 12 digits selects the account"
  default     = "000000000000"
}

provider "aws" {
  region     = "us-east-1"
  access_key = var.account
  secret_key = "any"

  # These would ask other services than SQS
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true

  endpoints {
    sqs = var.endpoint
  }
}
