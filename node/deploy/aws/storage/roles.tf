# The two roles through which Muster reaches the bucket.

locals {
  trust_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = coalescelist(var.trusted_arns, ["arn:${local.partition}:iam::${local.account}:root"]) }
    }]
  })

  policy_values = { bucket_arn = aws_s3_bucket.data.arn, prefix = var.prefix }
  read_policy   = templatefile("${path.module}/read-policy.json", local.policy_values)
  write_policy  = templatefile("${path.module}/write-policy.json", local.policy_values)
}

resource "aws_iam_role" "read_only" {
  name               = "${var.bucket}-read-only"
  description        = "Muster reads the bucket ${var.bucket}"
  assume_role_policy = local.trust_policy
}

resource "aws_iam_role_policy" "read_only" {
  name   = "read"
  role   = aws_iam_role.read_only.id
  policy = local.read_policy
}

resource "aws_iam_role" "read_write" {
  name               = "${var.bucket}-read-write"
  description        = "Muster writes backups, logs and metrics to the bucket ${var.bucket}"
  assume_role_policy = local.trust_policy
}

# A peer without s3.read_role_arn also reads through this role.
resource "aws_iam_role_policy" "read_write" {
  for_each = { read = local.read_policy, write = local.write_policy }

  name   = each.key
  role   = aws_iam_role.read_write.id
  policy = each.value
}
