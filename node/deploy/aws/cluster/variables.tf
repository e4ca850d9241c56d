variable "name" {
  description = "Name of the cluster. The names of its resources start with muster-NAME."
  type        = string
  default     = "production"

  validation {
    # "muster-NAME-console" must fit in a target group's name of 32 characters.
    condition     = can(regex("^[a-z0-9]([a-z0-9-]{0,15}[a-z0-9])?$", var.name))
    error_message = "Use 1 to 17 lowercase letters and digits, with dashes only between them."
  }
}

variable "s3" {
  description = "The output s3 of the storage module."
  type        = object({ region = string, bucket = string, prefix = string, read_role_arn = string, role_arn = string })
}

variable "package_file" {
  description = "The Debian package from ./run package."
  type        = string

  validation {
    condition     = fileexists(var.package_file)
    error_message = "The package does not exist. Build it with ./run package."
  }
}

variable "peer_subnet_ids" {
  description = "Three private subnets in three zones. They need a route to the internet, for Slack and Debian's packages."
  type        = list(string)

  validation {
    condition     = length(var.peer_subnet_ids) == 3
    error_message = "Name three subnets, one for each peer."
  }
}

variable "public_subnet_ids" {
  description = "The load balancer's subnets, one in each of the peers' zones."
  type        = list(string)
}

variable "host_name" {
  description = "The name at which Slack and browsers reach the load balancer."
  type        = string

  validation {
    condition     = can(regex("^[A-Za-z0-9.-]+$", var.host_name))
    error_message = "Use a host name such as muster.example.com, without https:// or a port."
  }
}

variable "certificate_arn" {
  description = "An ACM certificate for host_name."
  type        = string
}

variable "console_cidrs" {
  description = "Networks that may reach the console and the API on port 8443. Monitors can use port 443."
  type        = list(string)
  default     = []
}

variable "ssh_cidrs" {
  description = "Networks that may reach the peers by SSH."
  type        = list(string)
  default     = []
}

variable "key_name" {
  description = "The EC2 key pair for the user admin."
  type        = string
  default     = null
}

variable "settings" {
  description = "Configuration keys to merge into the module's own. A null removes a key. Name a secret as secrets/NAME in a _file key. The values are stored in the state."
  type        = any
  default     = {}

  validation {
    condition     = can(keys(var.settings))
    error_message = "Use an object such as { log = { format = \"json\" } }."
  }
}

variable "ami" {
  description = "The image of new peers. It must have the Debian release and the architecture that built the package. The default is Debian 12 on x86-64."
  type        = string
  default     = null
}

variable "instance_type" {
  description = "The peers' instance type. Converting a picture can take 640 MiB. A change restarts all peers at once, unless you apply it with -target."
  type        = string
  default     = "t3.small"
}

variable "disk_gib" {
  description = "Size of each peer's disk."
  type        = number
  default     = 20
}
