#include <algorithm>
#include <utility>

#include "node/admin/settings/rows.h"
#include "node/config/base_url.h"
#include "node/config/sections.h"
#include "node/s3/protocol.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace node {
namespace {

constexpr std::size_t kS3PrefixBytesMax = 512;        // Leaves room in a key of 1,024 bytes.
constexpr std::size_t kRoleSessionNameBytesMax = 64;  // STS's limit.

std::string aws_endpoint(const std::string& service, const std::string& region) {
  return "https://" + service + "." + region + ".amazonaws.com" +
         (region.starts_with("cn-") ? ".cn" : "");
}

BaseUrl load_endpoint(slack::ValueReader& section, std::string_view key,
                      const std::string& fallback) {
  const bool allow_http = section.flag_or("allow_http", false);
  const auto url = parse_base_url(section.text_or(key, fallback));
  if (!url) {
    section.fail(key, url.error().message);
    return {};
  }
  if (!url->secure && !allow_http) {
    section.fail(key, "must use https:// unless the host is loopback or s3.allow_http is true");
  }
  return *url;
}

void load_s3_endpoints(slack::ValueReader& section, S3Config& s3) {
  s3.region = slack::to_lower(s3.region);
  if (!slack::is_name(s3.region)) section.fail("region", "expected a region such as us-east-1");
  const BaseUrl url = load_endpoint(section, "endpoint", aws_endpoint("s3", s3.region));
  const bool aws = is_aws_host(url.host);
  s3.endpoint = url.text;
  s3.path_style = section.flag_or("path_style", !aws);
  if (url.numeric && !s3.path_style) {
    section.fail("path_style", "must be true if the endpoint is an IP address");
  }
  s3.role.sts_endpoint =
      load_endpoint(section, "sts_endpoint", aws ? aws_endpoint("sts", s3.region) : url.text).text;
}

// Returns "" unless the instance profile is used.
std::string load_metadata_endpoint(slack::ValueReader& section) {
  const bool used = section.flag_or("instance_profile", false);
  const auto url = parse_base_url(section.text_or("metadata_endpoint", "http://169.254.169.254"));
  if (!url || !url->text.starts_with("http:") ||
      !(url->secure || url->host == "169.254.169.254" || url->host == "[fd00:ec2::254]")) {
    section.fail("metadata_endpoint",
                 "expected http:// with 169.254.169.254, [fd00:ec2::254] or a loopback address");
    return "";
  }
  if (!used && section.has("metadata_endpoint")) {
    section.fail("metadata_endpoint", "has no effect without s3.instance_profile");
  }
  return used ? url->text : "";
}

void check_role_arn(slack::ValueReader& section, std::string_view key, const std::string& arn) {
  if (section.has(key) && !arn.starts_with("arn:")) {
    section.fail(key, "expected an ARN such as arn:aws:iam::123456789012:role/muster");
  }
}

// Returns the prefix without empty components, and with a trailing slash unless it is empty.
std::string load_key_prefix(slack::ValueReader& section, const std::string& given) {
  std::string prefix = "/";
  for (const char c : given + "/") {
    if (c != '/' || prefix.back() != '/') prefix += c;
  }
  if (prefix.size() > kS3PrefixBytesMax + 2 || prefix.contains("/./") || prefix.contains("/../")) {
    section.fail("prefix", "expected at most 512 bytes, without . or .. as a component");
  }
  return prefix.substr(1);
}

void load_s3_export(slack::ValueReader& section, S3ExportConfig target, Config& config,
                    S3BackupConfig& backup) {
  target.prefix = load_key_prefix(section, target.prefix);
  target.origin = config.replica.gossip.cluster + "/" + config.replica.name;
  if (!section.has("bucket")) return;
  if (!is_bucket_name(target.bucket)) {
    section.fail("bucket", "expected a bucket name of 3 to 63 characters, without s3:// or a path");
  }
  config.log.copied = target.has_logs;
  backup.bucket = target.bucket;
  backup.folder = target.prefix;
  config.telemetry.s3_export = std::move(target);
}

void require_for(slack::ValueReader& section, const char* required,
                 std::initializer_list<const char*> dependents) {
  for (const char* key : dependents) {
    if (section.has(key) && !section.has(required)) {
      section.fail(key, "has no effect without " + section.path_of(required));
    }
  }
}

}  // namespace

void load_s3_section(slack::ValueReader section, ConfigFiles& files, Config& config) {
  const auto is_about_machine = [](const std::string& key) {
    return key == "ca_file" || key == "proxy" || key == "instance_profile";
  };
  S3Config& s3 = config.s3.emplace();
  S3ExportConfig target;
  read_rows(s3_section(), section, files,
            {nullptr, {&s3, &s3.keys, &s3.role, &s3.backup, &target}});
  load_s3_endpoints(section, s3);
  s3.ca_file = files.path(section.text_or("ca_file", ""));
  s3.extra_ca_file = config.network.ca_file;
  load_proxy(section, files, config, s3.proxy);
  const SecretSource secret = files.source(section, "secret_access_key");
  s3.metadata_endpoint = load_metadata_endpoint(section);
  check_role_arn(section, "role_arn", s3.role.arn);
  check_role_arn(section, "read_role_arn", s3.role.read_arn);
  s3.role.session_name = ("muster-" + config.replica.name).substr(0, kRoleSessionNameBytesMax);
  load_s3_export(section, std::move(target), config, s3.backup);
  s3.backup.folder += "backups/" + config.replica.gossip.cluster + "/";

  if (!section.has("read_role_arn")) {
    require_for(section, "role_arn", {"external_id", "role_seconds", "sts_endpoint"});
  }
  require_for(section, "bucket",
              {"prefix", "export_seconds", "export_logs", "backup_seconds", "backup_keep"});
  if (!s3.metadata_endpoint.empty()) {
    if (section.has("access_key_id") || secret.is_set()) {
      section.fail("instance_profile", "cannot be combined with an access key");
    }
    return;
  }
  if (const auto keys = section.keys();
      !keys.empty() && std::ranges::all_of(keys, is_about_machine))
    return files.defer([&config] { config.s3.reset(); });
  if (!is_credential(s3.keys.id)) {
    section.fail("access_key_id", "expected an access key id, or set s3.instance_profile on EC2");
  }
  if (!secret.is_set()) files.fail(secret.key, "expected this or secret_access_key_env");
  files.defer([secret, &files, &s3] { s3.keys.secret = files.require_line(secret); });
}

}  // namespace node
