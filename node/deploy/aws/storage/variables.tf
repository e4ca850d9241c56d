variable "bucket" {
  description = "Name of the new bucket. It also starts the names of the roles, the trail and the trail's bucket."
  type        = string

  validation {
    # "-read-write" must fit in a role's name of 64 characters.
    condition     = can(regex("^[a-z0-9][a-z0-9-]{1,51}[a-z0-9]$", var.bucket)) && !strcontains(var.bucket, "--")
    error_message = "Use 3 to 53 lowercase letters and digits, with single dashes between them."
  }
}

variable "prefix" {
  description = "The only folder that the read-write role may change. It holds backups, logs and metrics."
  type        = string
  default     = "muster"

  validation {
    condition     = can(regex("^[\\w-]+(/[\\w-]+)*$", var.prefix)) && split("/", var.prefix)[0] != "deploy"
    error_message = "Use a folder such as muster or teams/muster. The folder deploy is reserved for the cluster module."
  }
}

variable "trusted_arns" {
  description = "Users and roles that may assume the two roles. By default, those of this account whose own policy allows it."
  type        = list(string)
  default     = []
}

variable "audit_days" {
  description = "Days to keep the record of each access to the bucket."
  type        = number
  default     = 90

  validation {
    condition     = var.audit_days >= 1 && floor(var.audit_days) == var.audit_days
    error_message = "Use a whole number of days, at least 1."
  }
}

variable "undelete_days" {
  description = "Days to keep an object after it is deleted or replaced."
  type        = number
  default     = 7

  validation {
    condition     = var.undelete_days >= 1 && floor(var.undelete_days) == var.undelete_days
    error_message = "Use a whole number of days, at least 1."
  }
}
