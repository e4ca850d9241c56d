// The services through which a peer reaches systems outside the cluster: Slack's Web API, picture
// sources, webhook endpoints, and S3 with the telemetry and backups that are sent to it.
//
// Use them only on the loop's thread. The loop must not run after they are destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "node/backup/s3/scheduler.h"
#include "node/config/config.h"
#include "node/core/intake.h"
#include "node/net/slack_client.h"
#include "node/picture/service.h"
#include "node/s3/client.h"
#include "node/server/post_client.h"
#include "node/telemetry/telemetry.h"

namespace node {

class OutboundServices {
 public:
  // Answers are submitted to `intake`. It and `log` must outlive the services. REQUIRES the store's
  // lock, which also protects the spool.
  [[nodiscard]] static crdt::Result<std::unique_ptr<OutboundServices>> open(
      boost::asio::io_context& io, const Config& config, Intake& intake, Log& log);

  // Creates the clients that `config` needs. They stay idle until reconfigure().
  [[nodiscard]] crdt::Result<void> open_clients(const Config& config);
  // Adopts the bot token, and the settings for S3 and telemetry. REQUIRES open_clients().
  void reconfigure(const Config& config);

  // Consumes the calls, pictures, posts and samples of `effects`.
  void perform(Effects& effects);

  [[nodiscard]] const Telemetry& telemetry() const { return *telemetry_; }
  [[nodiscard]] BackupStatus backup_status() const {
    return backups_ ? backups_->status() : BackupStatus{};
  }

 private:
  OutboundServices(boost::asio::io_context& io, Intake& intake, Log& log)
      : io_(io), intake_(intake), log_(log) {}

  void reconfigure_s3(const Config& config);
  [[nodiscard]] crdt::Result<void> open_pictures(boost::asio::io_context& io, const Config& config);
  [[nodiscard]] PostClient& post_client();
  void call_s3(const PostCall& call);
  void on_slack_answer(ApiAnswer answer, std::string_view why_lost);
  void record(const slack::Sample& sample) { telemetry_->record({&sample, 1}); }

  boost::asio::io_context& io_;
  Intake& intake_;
  Log& log_;
  std::string name_;
  NetworkConfig network_;
  std::string bot_token_;          // For calls that have no token of their own.
  std::unique_ptr<S3Client> s3_;   // Null until S3 is configured.
  slack::SettingTexts s3_values_;  // Empty while it is not.
  std::unique_ptr<Telemetry> telemetry_;
  std::unique_ptr<BackupScheduler> backups_;  // Null until backups are scheduled.
  std::unique_ptr<SlackClient> slack_;        // Null until ReplicaConfig::slack_calls is set.
  std::unique_ptr<PictureService> pictures_;
  // Loaded by another thread, so that neither the start nor the first page waits for it.
  std::future<crdt::Result<TlsTrust>> post_trust_;
  std::unique_ptr<PostClient> posts_;  // Null until the first post.
  std::map<ApiCallId, crdt::Instant> slack_call_starts_;
};

}  // namespace node
