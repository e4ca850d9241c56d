#include "node/server/outbound.h"
#include <boost/asio/post.hpp>
#include <string>
#include <utility>
#include "node/os/clock.h"
#include "node/s3/client.h"
#include "slack/features.h"
#include "slack/runtime/feature/http_call.h"

namespace node {
namespace {

slack::HttpResult failed_bucket_read(const S3Failure& failure, std::size_t bytes_max) {
  constexpr int kNotModified = 304;
  if (failure.status == kNotModified) return {kNotModified};
  if (failure.message.ends_with(kResponseTooLong)) {
    return {.error = "it is larger than " + std::to_string(bytes_max / 1'000'000) + " MB"};
  }
  return {.status = failure.status, .error = failure.message};
}

slack::HttpResult listed_objects(const HttpAnswer& answer) {
  auto page = parse_listing(answer.body);
  if (!page) return {.error = page.error().message};
  slack::HttpResult result{.status = answer.status, .truncated = !page->next.empty()};
  for (S3Entry& entry : page->entries) {
    result.objects.push_back({std::move(entry.key), std::move(entry.etag)});
  }
  return result;
}

void read_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  const slack::BucketRead& read = call.read.value();
  WebRequest request;
  request.response_bytes_max = call.response_bytes_max;
  if (!read.unless_etag.empty()) request.headers.emplace_back("If-None-Match", read.unless_etag);
  S3Query query;
  if (read.list_after) {
    query = {{"list-type", "2"}, {"prefix", read.key}};
    if (!read.list_after->empty()) query["start-after"] = *read.list_after;
  }
  s3.send({read.bucket, read.list_after ? "" : read.key}, query, std::move(request),
          [read, bytes_max = call.response_bytes_max,
           done = std::move(done)](S3Result<HttpAnswer> answer) {
            if (!answer) return done(failed_bucket_read(answer.error(), bytes_max));
            if (read.list_after) return done(listed_objects(*answer));
            const slack::BucketObject object{read.key, std::string(answer->header("etag"))};
            done({.status = answer->status, .body = std::move(answer->body), .objects = {object}});
          });
}

void write_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  const slack::BucketWrite& write = call.write.value();
  WebRequest request;
  request.method = "PUT";
  request.headers = {{"Content-Type", call.content_type}, {"Cache-Control", write.cache_control}};
  request.body = call.body;
  s3.send({write.bucket, write.key}, {}, std::move(request),
          [key = write.key, done = std::move(done)](S3Result<HttpAnswer> sent) {
            const auto answer = check_stored(std::move(sent));
            if (!answer)
              return done({.status = answer.error().status, .error = answer.error().message});
            done({.status = 200, .objects = {{key, std::string(answer->header("etag"))}}});
          });
}

// Performs the replica's requests to S3. Reads use the read-only role.
// Calls `done` once, never from within this call. REQUIRES call.is_for_s3().
void call_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  (call.write ? write_bucket : read_bucket)(s3, call, std::move(done));
}

// `s3` is null if none is configured.
void download_s3_picture(boost::asio::io_context& io, S3Client* s3, const std::string& url,
                         std::size_t bytes_max, const WebClient::OnResult& done) {
  using Kind = WebFailure::Kind;
  auto object = parse_s3_url(url);
  if (s3 == nullptr) object = crdt::Error("s3:// pictures need an s3 section in the configuration");
  if (s3 == nullptr || !object) {
    const WebFailure failure{Kind::kInvalid, object.error().message};
    return boost::asio::post(io, [done, failure] { done(failure); });
  }
  s3->get(*object, bytes_max, [done](S3Result<HttpAnswer> result) {
    if (result) return done(std::move(*result));
    const S3Failure failure = result.error();
    done(WebFailure{failure.temporary ? Kind::kUnreachable : Kind::kInvalid, failure.message});
  });
}

// perform() gives each call the current token.
SlackApiConfig without_bot_token(SlackApiConfig api) {
  api.token.clear();
  return api;
}

}  // namespace

crdt::Result<std::unique_ptr<OutboundServices>> OutboundServices::open(boost::asio::io_context& io,
                                                                       const Config& config,
                                                                       Intake& intake, Log& log) {
  std::unique_ptr<OutboundServices> services(new OutboundServices(io, intake, log));
  services->name_ = config.replica.name;
  services->network_ = config.network;
  services->bot_token_ = config.slack_api.token;
  if (const auto opened = services->open_clients(config); !opened) return opened.error();
  services->reconfigure_s3(config);
  services->telemetry_ =
      std::make_unique<Telemetry>(io, config.telemetry, services->s3_.get(), log);
  if (const std::string& why = config.slack_api.missing_token_reason; !why.empty())
    log.write(Level::kWarning, why + ": channels have no boards without the app's bot token");
  if (config.admits_no_workspace()) log.write(Level::kWarning, kNoWorkspaceWarning);
  if (const auto opened = services->open_pictures(io, config); !opened) return opened.error();
  services->post_trust_ =
      std::async(std::launch::async, &TlsTrust::load, "", config.network.ca_file);
  return services;
}

crdt::Result<void> OutboundServices::open_clients(const Config& config) {
  if (config.s3 && !s3_) {
    auto s3 = S3Client::open(io_, *config.s3);
    if (!s3) return crdt::Error("cannot use S3: " + s3.error().message);
    s3_ = std::move(*s3);
  }
  if (!config.replica.slack_calls || slack_) return {};
  const SlackApiConfig api = without_bot_token(config.slack_api);
  auto client = SlackClient::open(
      io_, {.api = api},
      [this](ApiAnswer answer, std::string_view why) { on_slack_answer(std::move(answer), why); });
  if (!client) return crdt::Error("cannot call Slack: " + client.error().message);
  slack_ = std::move(*client);
  return {};
}

crdt::Result<void> OutboundServices::open_pictures(boost::asio::io_context& io,
                                                   const Config& config) {
  PictureOptions options;
  options.slack = without_bot_token(config.slack_api);
  options.allow_private_addresses = slack::fetches_private_addresses(config.replica.app);
  options.s3_download = [this](const std::string& url, std::size_t bytes_max,
                               const WebClient::OnResult& done) {
    download_s3_picture(io_, s3_values_.empty() ? nullptr : s3_.get(), url, bytes_max, done);
  };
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
  reconfigure_s3(config);
  telemetry_->reconfigure(config.telemetry, s3_.get());
}

void OutboundServices::reconfigure_s3(const Config& config) {
  slack::SettingTexts values = config.values;
  std::erase_if(values,
                [&](const auto& one) { return !config.s3 || !one.first.starts_with("s3."); });
  if (std::exchange(s3_values_, values) == values) return;
  if (config.s3) s3_->reconfigure(io_, *config.s3);
  const bool backs_up = config.s3 && config.s3->backup.interval.count() > 0;
  if (backups_) {
    backups_->reconfigure(backs_up ? backup_job_of(config) : BackupJob());
  } else if (backs_up) {
    backups_ = std::make_unique<BackupScheduler>(io_, backup_job_of(config), log_);
  }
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
  const bool has_s3 = !s3_values_.empty();
  if (has_s3 && !(write && write->bucket == s3_->private_bucket()))
    return call_bucket(*s3_, call.request, done);
  const std::string error = "peer " + name_ +
                            (has_s3 ? " keeps its backups and logs in that bucket; use another one"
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
