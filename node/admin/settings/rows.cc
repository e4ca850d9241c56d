#include "node/admin/settings/rows.h"

#include <chrono>

#include "node/core/replica_config.h"
#include "node/core/s3_config.h"
#include "node/core/slack_api.h"

namespace node {

const ConfigSection& slack_section() {
  using namespace slack::setting;
  using slack::AppSettings;
  static const ConfigSection kSection{
      .name = kSlackSection,
      .settings = {flag("enabled", &AppSettings::has_slack, kSharedAlone | kByHand), text("listen"),
                   secret("signing_secret", &ReplicaConfig::signing_secret, kSharedAlone | kByHand),
                   secret("previous_signing_secret", &ReplicaConfig::previous_signing_secret,
                          kSharedAlone | kByHand),
                   secret("bot_token", &SlackApiConfig::token, kSharedAlone | kByHand),
                   secret("app_token", &SlackApiConfig::app_token, kSharedAlone | kByHand),
                   text("api_url", &SlackApiConfig::url, kCopied), text("proxy", {}, kCopied),
                   text("client_id", &AppSettings::client_id, kShared),
                   secret("client_secret", &AppSettings::client_secret, kShared | kByHand),
                   text("public_url", &AppSettings::public_url, kShared),
                   list("workspaces", &AppSettings::workspaces, kSharedAlone)},
      .mixes = true};
  return kSection;
}

const ConfigSection& s3_section() {
  using namespace slack::setting;
  constexpr std::uint64_t kBackupSecondsMax = 2'592'000;  // 30 days.
  static const ConfigSection kSection{
      kS3Section,
      {text("endpoint", {}, kShared | kServer),
       text("region", &S3Config::region, kShared),
       flag("path_style", {}, kShared),
       flag("allow_http", {}, kShared),
       text("ca_file"),
       text("proxy", {}, kCopied),
       text("access_key_id", &AwsKeys::id, kShared),
       secret("secret_access_key", {}, kShared),
       flag("instance_profile", {}, kReloads | kCopied),
       text("metadata_endpoint", {}, kReloads | kCopied),
       text("role_arn", &AwsRole::arn, kShared),
       text("read_role_arn", &AwsRole::read_arn, kShared),
       text("external_id", &AwsRole::external_id, kShared),
       number("role_seconds", &AwsRole::duration, 900, 43'200, kShared),  // STS's limits.
       text("sts_endpoint", {}, kShared | kServer),
       text("bucket", &S3ExportConfig::bucket, kSharedAlone),
       text("prefix", {&S3ExportConfig::prefix, "muster"}, kSharedAlone),
       number("export_seconds", &S3ExportConfig::interval, 1, 86'400, kSharedAlone),
       flag("export_logs", &S3ExportConfig::has_logs, kSharedAlone),
       number("backup_seconds", &S3BackupConfig::interval, 0, kBackupSecondsMax, kSharedAlone),
       number("backup_keep", &S3BackupConfig::keep, 1, 10'000, kSharedAlone)}};
  return kSection;
}

Setting retention_setting() {
  const auto get = [](const slack::SettingOwners& in) {
    return in.of<RetentionConfig>().keep / std::chrono::days(1);
  };
  const auto set = [](const slack::SettingOwners& in, const nlohmann::json& days) {
    in.of<RetentionConfig>().keep = std::chrono::days(days.get<int>());
  };
  return slack::setting::number("retention_days", {get, set, kRetentionDays}, kRetentionDaysMin,
                                kRetentionDaysMax, slack::setting::kShared);
}

Setting console_url_setting() {
  return slack::setting::text("public_url", &slack::AppSettings::console_url,
                              slack::setting::kSharedAlone);
}

bool is_aws_host(std::string_view host) {
  return host.ends_with(".amazonaws.com") || host.ends_with(".amazonaws.com.cn");
}

}  // namespace node
