# Replaces the placeholders of the guide's example, and points every address at loopback.

provider "aws" {
  s3_use_path_style       = true
  skip_metadata_api_check = true
}

module "cluster" {
  package_file      = "muster.deb"
  peer_subnet_ids   = slice(aws_subnet.test[*].id, 0, 3)
  public_subnet_ids = slice(aws_subnet.test[*].id, 3, 6)
  certificate_arn   = var.certificate_arn

  settings = {
    slack  = { api_url = "http://127.0.0.1:9/api/" }
    paging = { ntfy = { url = "http://127.0.0.1:9" } }
    s3 = {
      endpoint          = "http://127.0.0.1:4566"
      metadata_endpoint = "http://127.0.0.1:1338"
      export_seconds    = 3
      backup_seconds    = 3
      backup_keep       = 2
    }
  }
}
