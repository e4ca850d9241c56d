# Security groups, and the names by which peers find each other.

data "aws_subnet" "peer" {
  count = 3
  id    = var.peer_subnet_ids[count.index]
}

data "aws_subnet" "public" {
  count = length(var.public_subnet_ids)
  id    = var.public_subnet_ids[count.index]
}

locals {
  full_name = "muster-${var.name}"
  vpc_id    = data.aws_subnet.peer[0].vpc_id
  zones     = toset(data.aws_subnet.peer[*].availability_zone)
  domain    = "${local.full_name}.internal"
  peer_port = 7100
}

resource "aws_security_group" "peers" {
  name        = "${local.full_name}-peers"
  description = "Muster peers"
  vpc_id      = local.vpc_id

  lifecycle {
    precondition {
      condition     = length(local.zones) == 3
      error_message = "peer_subnet_ids must be in three different zones."
    }
  }
}

resource "aws_vpc_security_group_ingress_rule" "peer_links" {
  security_group_id            = aws_security_group.peers.id
  referenced_security_group_id = aws_security_group.peers.id
  ip_protocol                  = "tcp"
  from_port                    = local.peer_port
  to_port                      = local.peer_port
}

resource "aws_vpc_security_group_ingress_rule" "peers_from_balancer" {
  for_each = local.listeners

  security_group_id            = aws_security_group.peers.id
  referenced_security_group_id = aws_security_group.balancer.id
  ip_protocol                  = "tcp"
  from_port                    = each.value.peer_port
  to_port                      = each.value.peer_port
}

resource "aws_vpc_security_group_ingress_rule" "ssh" {
  for_each = toset(var.ssh_cidrs)

  security_group_id = aws_security_group.peers.id
  cidr_ipv4         = each.value
  ip_protocol       = "tcp"
  from_port         = 22
  to_port           = 22
}

# Peers call Slack, paging providers, webhooks and the hosts of pictures.
resource "aws_vpc_security_group_egress_rule" "peers" {
  security_group_id = aws_security_group.peers.id
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "-1"
}

resource "aws_security_group" "balancer" {
  name        = "${local.full_name}-balancer"
  description = "Muster load balancer"
  vpc_id      = local.vpc_id
}

# Slack and hosted monitors have no fixed addresses. Peers check signatures and tokens.
resource "aws_vpc_security_group_ingress_rule" "slack" {
  security_group_id = aws_security_group.balancer.id
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "tcp"
  from_port         = local.listeners.slack.port
  to_port           = local.listeners.slack.port
}

resource "aws_vpc_security_group_ingress_rule" "console" {
  for_each = toset(var.console_cidrs)

  security_group_id = aws_security_group.balancer.id
  cidr_ipv4         = each.value
  ip_protocol       = "tcp"
  from_port         = local.listeners.console.port
  to_port           = local.listeners.console.port
}

resource "aws_vpc_security_group_egress_rule" "balancer" {
  for_each = local.listeners

  security_group_id            = aws_security_group.balancer.id
  referenced_security_group_id = aws_security_group.peers.id
  ip_protocol                  = "tcp"
  from_port                    = each.value.peer_port
  to_port                      = each.value.peer_port
}

resource "aws_route53_zone" "peers" {
  name = local.domain

  vpc {
    vpc_id = local.vpc_id
  }
}

# A replaced peer keeps its name and its address, because both belong to the interface.
resource "aws_network_interface" "peer" {
  count = 3

  subnet_id       = var.peer_subnet_ids[count.index]
  security_groups = [aws_security_group.peers.id]
}

resource "aws_route53_record" "peer" {
  count = 3

  zone_id = aws_route53_zone.peers.zone_id
  name    = "muster-${count.index}.${local.domain}"
  type    = "A"
  ttl     = 60
  records = [aws_network_interface.peer[count.index].private_ip]
}
