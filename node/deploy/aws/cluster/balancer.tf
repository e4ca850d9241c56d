# The load balancer. It publishes the same routes as haproxy.cfg, and answers 404 to all others.
# Port 443 also takes alerts.

locals {
  listeners = {
    slack   = { port = 443, peer_port = 8080, paths = ["/slack/*", "/paging/*", "/onboard"] }
    console = { port = 8443, peer_port = 8081, paths = ["/ui", "/ui/*", "/api/v1/*", "/paging/*", "/v2/*"] }
  }

  # Both ports take these, because hosted monitors have no fixed addresses. Each needs a token.
  alert_paths = ["/api/v1/alerts/*", "/paging/*", "/v2/*"]

  # Alerts and links go to every peer that can store them, even if it is not ready for Slack.
  groups = {
    slack   = { peer_port = 8080, check = "/readyz" }
    console = { peer_port = 8081, check = "/readyz" }
    alerts  = { peer_port = 8081, check = "/readyz?for=alerts" }
  }

  routes = merge([for name, listener in local.listeners : {
    for path in setsubtract(listener.paths, local.alert_paths) :
    "${name} ${path}" => { listener = name, path = path }
  }]...)

  targets = {
    for pair in setproduct(keys(local.groups), range(3)) :
    "${pair[0]} ${pair[1]}" => { group = pair[0], peer = pair[1] }
  }
}

resource "aws_lb" "this" {
  name                       = local.full_name
  load_balancer_type         = "application"
  subnets                    = var.public_subnet_ids
  security_groups            = [aws_security_group.balancer.id]
  drop_invalid_header_fields = true
  # Longer than a long poll (25 s), and shorter than a peer keeps an idle connection (75 s).
  idle_timeout = 60

  lifecycle {
    precondition {
      condition     = length(setsubtract(local.zones, data.aws_subnet.public[*].availability_zone)) == 0
      error_message = "public_subnet_ids must have a subnet in the zone of each peer."
    }
  }
}

resource "aws_lb_target_group" "this" {
  for_each = local.groups

  name                 = "${local.full_name}-${each.key}"
  vpc_id               = local.vpc_id
  protocol             = "HTTP"
  port                 = each.value.peer_port
  deregistration_delay = 30

  # These are the fastest checks that AWS allows. drain_ms must outlast two of them.
  health_check {
    path                = each.value.check
    matcher             = "200"
    interval            = 5
    timeout             = 2
    healthy_threshold   = 2
    unhealthy_threshold = 2
  }

  # A browser stays on one peer, so that it sees its own changes even during a partition.
  stickiness {
    type    = "lb_cookie"
    enabled = each.key == "console"
  }
}

resource "aws_lb_target_group_attachment" "peer" {
  for_each = local.targets

  target_group_arn = aws_lb_target_group.this[each.value.group].arn
  target_id        = aws_instance.peer[each.value.peer].id
}

resource "aws_lb_listener" "this" {
  for_each = local.listeners

  load_balancer_arn = aws_lb.this.arn
  port              = each.value.port
  protocol          = "HTTPS"
  ssl_policy        = "ELBSecurityPolicy-TLS13-1-2-2021-06"
  certificate_arn   = var.certificate_arn

  default_action {
    type = "fixed-response"

    fixed_response {
      content_type = "text/plain"
      message_body = "Not found. Send alerts to a path under /api/v1/alerts/ or /v2/."
      status_code  = "404"
    }
  }
}

resource "aws_lb_listener_rule" "route" {
  for_each = local.routes

  listener_arn = aws_lb_listener.this[each.value.listener].arn
  priority     = 10 + index(local.listeners[each.value.listener].paths, each.value.path)

  condition {
    path_pattern {
      values = [each.value.path]
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this[each.value.listener].arn
  }
}

resource "aws_lb_listener_rule" "alerts" {
  for_each = local.listeners

  listener_arn = aws_lb_listener.this[each.key].arn
  priority     = 2

  condition {
    path_pattern {
      values = local.alert_paths
    }
  }

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this["alerts"].arn
  }
}

moved {
  from = aws_lb_listener_rule.alerts
  to   = aws_lb_listener_rule.alerts["slack"]
}

resource "aws_lb_listener_rule" "console_home" {
  listener_arn = aws_lb_listener.this["console"].arn
  priority     = 1

  condition {
    path_pattern {
      values = ["/"]
    }
  }

  # A monitor that posts to / would follow a redirect, and take the console's 200 for a delivery.
  condition {
    http_request_method {
      values = ["GET", "HEAD"]
    }
  }

  action {
    type = "redirect"

    redirect {
      path        = "/ui/"
      status_code = "HTTP_302"
    }
  }
}
