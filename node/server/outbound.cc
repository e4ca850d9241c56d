#include "node/server/outbound.h"

#include <boost/asio/post.hpp>
#include <utility>

#include "node/os/clock.h"
#include "node/server/bucket_calls.h"
#include "slack/features.h"

namespace node {
namespace {

PictureOptions::S3Download s3_picture_source(boost::asio::io_context& io, S3Client& s3) {
  using Kind = WebFailure::Kind;
  return [&io, &s3](const std::string& url, std::size_t bytes_max,
                    const WebClient::OnResult& done) {
    const auto object = parse_s3_url(url);
    if (!object) {
      const WebFailure failure{Kind::kInvalid, object.error().message};
      return boost::asio::post(io, [done, failure] { done(failure); });
    }
    s3.get(*object, bytes_max, [done](S3Result<HttpAnswer> result) {
      if (result) return done(std::move(*result));
      const S3Failure failure = result.error();
      done(WebFailure{failure.temporary ? Kind::kUnreachable : Kind::kInvalid, failure.message});
    });
  };
}

}  // namespace

crdt::Result<std::unique_ptr<OutboundServices>> OutboundServices::open(boost::asio::io_context& io,
                                                                       const Config& config,
                                                                       Intake& intake, Log& log) {
  std::unique_ptr<OutboundServices> services(new OutboundServices(io, intake, log));
  services->name_ = config.replica.name;
  services->network_ = config.network;
  services->bot_token_ = config.slack_api.token;
  if (config.s3) {
    auto s3 = S3Client::open(io, *config.s3);
    if (!s3) return crdt::Error("cannot use S3: " + s3.error().message);
    services->s3_ = std::move(*s3);
    if (config.s3->backup.interval.count() > 0) {
      services->backups_ = std::make_unique<BackupScheduler>(io, backup_job_of(config), log);
    }
  }
  services->telemetry_ =
      std::make_unique<Telemetry>(io, config.telemetry, services->s3_.get(), log);
  if (const auto opened = services->open_slack(io, config); !opened) return opened.error();
  if (const auto opened = services->open_pictures(io, config); !opened) return opened.error();
  services->post_trust_ =
      std::async(std::launch::async, &TlsTrust::load, "", config.network.ca_file);
  return services;
}

crdt::Result<void> OutboundServices::open_slack(boost::asio::io_context& io, const Config& config) {
  const SlackApiConfig& api = config.slack_api;
  if (!api.missing_token_reason.empty()) {
    log_.write(Level::kWarning,
               api.missing_token_reason + ": channels have no boards without the app's bot token");
  }
  if (config.admits_no_workspace()) log_.write(Level::kWarning, kNoWorkspaceWarning);
  if (!config.replica.slack_calls) return {};
  auto client = SlackClient::open(io, {.api = api}, [this](ApiAnswer answer, std::string_view why) {
    on_slack_answer(std::move(answer), why);
  });
  if (!client) return crdt::Error("cannot call Slack: " + client.error().message);
  slack_ = std::move(*client);
  return {};
}

crdt::Result<void> OutboundServices::open_pictures(boost::asio::io_context& io,
                                                   const Config& config) {
  PictureOptions options;
  options.slack = config.slack_api;
  options.allow_private_addresses = slack::fetches_private_addresses(config.replica.app);
  if (s3_) options.s3_download = s3_picture_source(io, *s3_);
  options.on_download = [this](double ms) { record({slack::Metric::kPictureFetch, ms}); };
  auto service = PictureService::open(io, options, [this](PictureAnswer answer) {
    static_cast<void>(intake_.submit(std::move(answer)));  // Answers are never refused.
  });
  if (!service) return crdt::Error("cannot fetch pictures: " + service.error().message);
  pictures_ = std::move(*service);
  return {};
}

// It has room for the requests of all endpoints, so that a slow one delays no other.
PostClient& OutboundServices::post_client() {
  if (posts_) return *posts_;
  const auto trust = post_trust_.get();
  if (!trust)
    log_.write(Level::kError, "webhooks and pages cannot use TLS: " + trust.error().message);
  posts_ = std::make_unique<PostClient>(
      io_, trust ? *trust : TlsTrust(), network_.proxy, slack::app_hooks().requests_max,
      [this](PostAnswer answer) { static_cast<void>(intake_.submit(std::move(answer))); });
  return *posts_;
}

void OutboundServices::reconfigure(const Config& config) {
  bot_token_ = config.slack_api.token;
  telemetry_->reconfigure(config.telemetry);
}

void OutboundServices::perform(Effects& effects) {
  for (ApiCall& call : effects.calls) {
    slack_call_starts_[call.call] = read_clock().steady;
    if (call.token.empty()) call.token = bot_token_;
    slack_->call(std::move(call));
  }
  for (PictureCall& call : effects.pictures) {
    if (call.token.empty()) call.token = bot_token_;
    pictures_->call(std::move(call));
  }
  for (PostCall& call : effects.posts) {
    call.request.is_for_s3() ? call_s3(call) : post_client().call(std::move(call));
  }
  telemetry_->record(effects.samples);
}

void OutboundServices::call_s3(const PostCall& call) {
  const auto done = [this, id = call.call](const slack::HttpResult& result) {
    static_cast<void>(intake_.submit(PostAnswer{id, result}));
  };
  // What a feature writes is meant to be public, so its bucket will be.
  const auto& write = call.request.write;
  if (s3_ && !(write && write->bucket == s3_->private_bucket()))
    return call_bucket(*s3_, call.request, done);
  const std::string error = "peer " + name_ +
                            (s3_ ? " keeps its backups and logs in that bucket; use another one"
                                 : " has no s3 section in its configuration");
  boost::asio::post(io_, [done, error] { done({.error = error}); });
}

void OutboundServices::on_slack_answer(ApiAnswer answer, std::string_view why_lost) {
  if (const auto start = slack_call_starts_.extract(answer.call); start && !answer.unsent) {
    const std::chrono::duration<double, std::milli> elapsed = read_clock().steady - start.mapped();
    record({slack::Metric::kSlackApiLatency, elapsed.count()});
  }
  if (!why_lost.empty()) {
    log_.write(Level::kWarning, "a Slack API call got no response: " + std::string(why_lost));
  }
  static_cast<void>(intake_.submit(std::move(answer)));
}

}  // namespace node
