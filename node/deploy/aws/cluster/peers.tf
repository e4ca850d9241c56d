# One instance in each zone. Its user data holds no secret.

data "aws_ami" "debian" {
  count = var.ami == null ? 1 : 0

  owners      = ["136693071363"] # Debian's account
  most_recent = true

  filter {
    name   = "name"
    values = ["debian-12-amd64-*"]
  }
}

locals {
  aws_config = <<-END
    [default]
    region = ${var.s3.region}

    [profile read-only]
    region = ${var.s3.region}
    role_arn = ${var.s3.read_role_arn}
    credential_source = Ec2InstanceMetadata
  END

  # "+" lifts the unit's sandbox, which is made for Muster and not for the AWS CLI.
  service_drop_in = <<-END
    [Service]
    ExecStartPre=+/usr/sbin/runuser -u muster -- /usr/local/bin/muster-aws start
    ExecReload=+/usr/sbin/runuser -u muster -- /usr/local/bin/muster-aws reload
    RestartSec=5
  END

  peer_variables = [for number in range(3) : <<-END
    PEER=muster-${number}
    DEPLOY_URL=s3://${var.s3.bucket}/${local.deploy_folder}
    BOOTSTRAP_SECRET=${aws_secretsmanager_secret.bootstrap.name}
    FILES_SECRET=${aws_secretsmanager_secret.files.name}
  END
  ]

  cloud_configs = [for number in range(3) : yamlencode({
    hostname = "muster-${number}"
    write_files = [
      { path = "/usr/local/bin/muster-aws", permissions = "0755", content = file("${path.module}/muster-aws.sh") },
      { path = "/etc/muster-aws/variables", content = local.peer_variables[number] },
      { path = "/etc/muster-aws/config", content = local.aws_config },
      { path = "/etc/systemd/system/muster.service.d/aws.conf", content = local.service_drop_in },
    ]
    # A new role or route can take a while to work.
    runcmd = ["until /usr/local/bin/muster-aws install; do sleep 15; done"]
  })]
}

resource "aws_instance" "peer" {
  count = 3

  ami                  = var.ami == null ? data.aws_ami.debian[0].id : var.ami
  instance_type        = var.instance_type
  key_name             = var.key_name
  iam_instance_profile = aws_iam_instance_profile.peer.name
  user_data            = "#cloud-config\n${local.cloud_configs[count.index]}"
  tags                 = { Name = "${local.full_name}-${count.index}" }

  primary_network_interface {
    network_interface_id = aws_network_interface.peer[count.index].id
  }

  metadata_options {
    http_endpoint               = "enabled"
    http_tokens                 = "required"
    http_put_response_hop_limit = 1
  }

  root_block_device {
    volume_type = "gp3"
    volume_size = var.disk_gib
    encrypted   = true
  }

  depends_on = [aws_iam_role_policy.peer, aws_s3_object.package, aws_s3_object.settings]

  # A change to these would replace or restart all peers at once. Use -replace on one at a time.
  lifecycle {
    ignore_changes = [ami, user_data, key_name]
  }
}
