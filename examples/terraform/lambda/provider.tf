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

  endpoints {
    lambda = var.endpoint
    sqs    = var.endpoint
    sts    = var.endpoint
  }
}
