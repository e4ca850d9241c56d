#include "slack/features/alerts/mail/mailbox.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/delivery.h"
#include "slack/features/alerts/front/reception.h"
#include "slack/features/alerts/mail/recipients.h"
#include "slack/features/alerts/mail/settings.h"
#include "slack/features/alerts/store/events.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr const char* kMailboxSender = "(mailbox)";  // No token can have this name.
// These count intervals between passes.
constexpr int kMarkedEvery = 3;
constexpr int kTakenOverAfter = 5;
constexpr int kReportedAfter = 12;
constexpr std::size_t kTakeoverTurnsMax = 4;
constexpr std::chrono::seconds kMailboxPauseMax{300};

// Each refusal costs a new login, and servers lock out a client that keeps trying.
std::chrono::seconds pause_after_refusals(int refusals, std::chrono::seconds every) {
  if (refusals == 0) return {};
  return std::min(every * (1 << std::min(refusals - 1, 16)), kMailboxPauseMax);
}

std::string leaf_text(const crdt::Document& document, std::string_view path) {
  const crdt::Leaf* leaf = document.winner(path);
  return leaf == nullptr ? "" : leaf->value;
}

}  // namespace

crdt::Document Mailbox::status() const {
  auto document = context_.copy_of(key_);
  return document ? *std::move(document) : crdt::Document();
}

std::optional<crdt::Instant> Mailbox::tick() {
  if (folder_ && folder_->is_reading()) return std::nullopt;
  const auto& settings =
      context_.settings().of<oncall::PagingSettings>().section(oncall::kMailboxSection);
  if (folder_ ? folder_->settings() != settings : !settings.url.empty()) adopt(settings);
  if (waiting_test_) start_test();
  if (!folder_ || folder_->is_reading()) return std::nullopt;
  if (next_pass_ <= context_.now().steady) start_pass_if_due();
  return next_pass_;
}

void Mailbox::adopt(const oncall::ProviderSettings& settings) {
  if (settings.url.empty()) {
    report_outage("");
    return folder_.reset();
  }
  folder_.emplace(context_, settings, [this](std::string_view message) { return store(message); });
  key_ = documents::kMailbox.key(
      to_string(crdt::request_id_of({settings.url, settings.user, settings.at("folder")})));
  every_ = poll_interval(settings);
  next_pass_ = marked_at_ = context_.now().steady;
  is_own_mark_ = false;
  pause_ = {};
}

void Mailbox::serve_test(const Respond& respond) {
  if (!context_.takes_alerts())
    return respond(error_response(503, "this peer takes no alerts now; try another"));
  if (waiting_test_) return respond(error_response(429, "another test of the mailbox is waiting"));
  waiting_test_ = respond;
}

void Mailbox::start_test() {
  const auto finish = [this,
                       respond = std::exchange(waiting_test_, nullptr)](const MailPass& pass) {
    if (pass.error.empty()) pause_ = {};
    if (pass.refusals > 0) end_pass(pass);
    respond(json_response(
        {{"error", text_or_null(pass.error.empty() ? service_error() : pass.error)}}));
  };
  folder_ ? folder_->test(finish) : finish({"it is not configured"});
}

// The first live peer may lack the settings or the route, so another takes over if nobody reads.
void Mailbox::start_pass_if_due() {
  const crdt::Instant now = context_.now().steady;
  next_pass_ = now + every_;
  if (!context_.takes_alerts()) return;
  const crdt::Document document = status();
  if (std::string mark = leaf_text(document, "read"); mark != mark_) {
    mark_ = std::move(mark);
    marked_at_ = now;
    is_own_mark_ = false;
  }
  // A pause must not delay the alert about an outage.
  const crdt::Instant outage_at = marked_at_ + every_ * kReportedAfter;
  const bool is_outage_due = ended_at_ < outage_at && outage_at <= now;
  if (now < ended_at_ + pause_ && !is_outage_due) return;
  const auto rank = static_cast<int>(std::min(context_.live_rank(key_).index, kTakeoverTurnsMax));
  if (rank > 0 && !is_own_mark_ && now < marked_at_ + every_ * (kTakenOverAfter + rank)) return;
  crdt::WallTime since = context_.cluster_time();
  for (const crdt::Leaf& leaf : document.at("since"))
    since = std::min(since, unpack<crdt::WallTime>(leaf.value));
  if (leaf_text(document, "since") != pack(since))
    context_.update(key_, since, [&](crdt::Edit& edit) { edit.write("since", pack(since)); });
  folder_.value().read(since, [this](const MailPass& pass) { end_pass(pass); });
}

crdt::Result<void> Mailbox::store(std::string_view message) {
  const auto config = setup_.config();
  if (!config) return config.error();
  if (!setup_.sources().corrupt.empty())
    return crdt::Error("a source's mapping is corrupt on this peer");
  SentBody sent = read_sent_bytes(setup_.sources(), kMailSource, message);
  if (!is_listed_sender(folder_.value().settings(), sent.from))
    make_quiet(sent, "Its address is not among the mailbox's senders");
  sent.recipients = without_own_name(sent.recipients, context_.settings());
  note_mailed_names(context_, sent.recipients);
  Allowance& allowance = setup_.allowance_of(kMailboxSender, (*config)->safeguards.alerts_per_hour);
  for (const std::string& service :
       services_addressed(**config, sent, folder_.value().settings().at("service"))) {
    Intake intake{{context_, (*config)->settings, ""},
                  **config,
                  kMailboxSender,
                  service,
                  &allowance,
                  &setup_.turns()};
    for (const SentItem& item : sent.items) {
      if (const auto done = receive_item(intake, item_for_service(item, intake)); !done)
        return done.error();
    }
    if (sent.error.empty()) continue;
    if (const auto done = receive_unreadable(setup_, intake, sent, {}); !done) return done.error();
  }
  if (allowance.refused > 0)
    return crdt::Error("its messages exceed safeguards.alerts_per_hour, so further ones wait");
  context_.count("alert_deliveries");
  return {};
}

void Mailbox::end_pass(const MailPass& pass) {
  const std::string& error = pass.error;
  const crdt::Instant now = context_.now().steady;
  const crdt::WallTime time = context_.cluster_time();
  next_pass_ = pass.has_more ? now : now + every_;
  ended_at_ = now;
  pause_ = pause_after_refusals(pass.refusals, every_);
  const bool is_news = std::exchange(error_, error) != error;
  if (!error.empty()) {
    const bool is_outage =
        now >= marked_at_ + every_ * kReportedAfter && leaf_text(status(), "read") == mark_;
    if (is_news) context_.warn("could not read the mailbox: " + error);
    if ((is_news || is_outage) && leaf_text(status(), "error") != error)
      context_.update(key_, time, [&](crdt::Edit& edit) { edit.write("error", error); });
    if (is_outage) report_outage(error);
    return;
  }
  if (!is_news && is_own_mark_ && now < marked_at_ + every_ * kMarkedEvery) return;
  mark_ = pack(time);
  marked_at_ = now;
  is_own_mark_ = context_.update(key_, time, [&](crdt::Edit& edit) {
    edit.write("read", mark_);
    if (edit.document().winner("error") != nullptr) edit.remove("error");
  });
  report_outage("");
}

void Mailbox::report_outage(const std::string& error) {
  const oncall::ProviderSettings& settings = folder_.value().settings();
  const std::string actor = event_actor(oncall::kMailboxSource);
  const AlertEvent event{.action = error.empty() ? EventAction::kResolve : EventAction::kTrigger,
                         .key = "outage",
                         .title = "Muster cannot read its mailbox",
                         .description = "Alerts by e-mail to " + settings.user +
                                        " wait there, and page nobody. The error is: " + error,
                         .labels = {{"alertname", "MailboxUnreachable"}}};
  const auto config = setup_.config();
  const auto record = view_record(context_, key_state_key(actor, "", event.key));
  if (!config || !record || (error.empty() && !record->firing())) return;
  const auto done = receive_event(
      {{context_, (*config)->settings, actor}, **config, "", settings.at("service")}, event);
  if (!done) context_.warn("the mailbox: " + done.error().message);
}

std::string Mailbox::service_error() {
  const auto config = setup_.config();
  const std::string service = folder_ ? folder_->settings().at("service") : "";
  if (!config || service.empty() || (*config)->service(service) != nullptr) return "";
  return "its service " + service + " does not exist";
}

RouteResponse Mailbox::serve_status() {
  const crdt::Document document = folder_ ? status() : crdt::Document();
  const std::string read = leaf_text(document, "read");
  std::string error = leaf_text(document, "error");
  if (error.empty()) error = service_error();
  return json_response(
      {{"configured", folder_.has_value()},
       {"read_at", text_or_null(read.empty() ? "" : timestamp_text(unpack<crdt::WallTime>(read)))},
       {"error", text_or_null(error)}});
}

Findings check_mailbox_status(const nlohmann::json& response) {
  const std::string error = string_at(response, "error");
  if (error.empty() || !true_at(response, "configured")) return {};
  return {
      {"failing-mailbox", "The mailbox for alerts has a problem: " + escape_control(error),
       "Check its server, and its settings under Settings > Paging or with `muster providers`"}};
}

}  // namespace slack::alerts
