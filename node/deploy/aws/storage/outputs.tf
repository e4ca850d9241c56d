output "s3" {
  description = "The s3 section of a peer's configuration, without credentials. It is also the cluster module's input."
  value = {
    region        = local.region
    bucket        = aws_s3_bucket.data.bucket
    prefix        = var.prefix
    read_role_arn = aws_iam_role.read_only.arn
    role_arn      = aws_iam_role.read_write.arn
  }

  depends_on = [aws_iam_role_policy.read_only, aws_iam_role_policy.read_write]
}

output "trail_bucket" {
  description = "The bucket that holds CloudTrail's records."
  value       = aws_s3_bucket.trail.bucket
}
