output "dns_name" {
  description = "The load balancer's name. Point host_name at it."
  value       = aws_lb.this.dns_name
}

output "zone_id" {
  description = "The load balancer's zone, for an alias record in Route 53."
  value       = aws_lb.this.zone_id
}

output "peer_addresses" {
  description = "The peers' private addresses."
  value       = aws_network_interface.peer[*].private_ip
}

output "peer_security_group_id" {
  description = "The peers' security group, for further rules such as one for Prometheus."
  value       = aws_security_group.peers.id
}

output "bootstrap_commands" {
  description = "Run these once, in a directory with Slack's secrets in secrets.json. The peers wait for them."
  value       = <<-END
    muster bootstrap init --cluster ${var.name} --address '{name}.${local.domain}:${local.peer_port}' --file bootstrap.json --operator-dir muster-operator &&
    aws secretsmanager put-secret-value --region ${var.s3.region} --secret-id ${aws_secretsmanager_secret.bootstrap.name} --secret-string file://bootstrap.json &&
    aws secretsmanager put-secret-value --region ${var.s3.region} --secret-id ${aws_secretsmanager_secret.files.name} --secret-string file://secrets.json
  END
}
