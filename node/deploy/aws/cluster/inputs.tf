# What a peer fetches when it starts, and its permission to do so.

locals {
  deploy_folder = "deploy/${var.name}"

  settings = {
    drain_ms = 15000
    slack = {
      signing_secret_file          = "secrets/signing-secret"
      previous_signing_secret_file = "secrets/previous-signing-secret"
      bot_token_file               = "secrets/bot-token"
    }
    admin = {
      listen     = "0.0.0.0:${local.listeners.console.peer_port}"
      public_url = "https://${var.host_name}:${local.listeners.console.port}"
    }
    # Phones and Twilio are not in console_cidrs.
    paging = {
      public_url = "https://${var.host_name}"
    }
    s3 = merge(var.s3, { instance_profile = true, backup_seconds = 3600, backup_keep = 48 })
  }
}

resource "aws_s3_object" "package" {
  bucket      = var.s3.bucket
  key         = "${local.deploy_folder}/muster.deb"
  source      = var.package_file
  source_hash = filesha256(var.package_file)
}

# The peer merges the two, because merge() does not descend into objects.
resource "aws_s3_object" "settings" {
  bucket       = var.s3.bucket
  key          = "${local.deploy_folder}/settings.json"
  content_type = "application/json"
  content      = jsonencode([local.settings, var.settings])
}

# The operator sets the values, so they are never in the state.
resource "aws_secretsmanager_secret" "bootstrap" {
  name        = "${local.full_name}/bootstrap"
  description = "The file from muster bootstrap init"
}

resource "aws_secretsmanager_secret" "files" {
  name        = "${local.full_name}/secrets"
  description = "A JSON object. Each value becomes the file secrets/KEY on every peer."
}

resource "aws_iam_role" "peer" {
  name = "${local.full_name}-peer"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

# The instance's own role has no access to the bucket.
resource "aws_iam_role_policy" "peer" {
  name = "muster"
  role = aws_iam_role.peer.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect   = "Allow"
        Action   = "sts:AssumeRole"
        Resource = [var.s3.read_role_arn, var.s3.role_arn]
      },
      {
        Effect   = "Allow"
        Action   = "secretsmanager:GetSecretValue"
        Resource = [aws_secretsmanager_secret.bootstrap.arn, aws_secretsmanager_secret.files.arn]
      },
    ]
  })
}

resource "aws_iam_instance_profile" "peer" {
  name = "${local.full_name}-peer"
  role = aws_iam_role.peer.name
}
