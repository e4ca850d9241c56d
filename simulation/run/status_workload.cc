#include "simulation/run/status_workload.h"

#include <algorithm>
#include <array>
#include <memory>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {
namespace {

constexpr const char* kPublicIncidentsRoute = "/api/v1/status/incidents";
constexpr Duration kCopyCurrentWithin = 15min;
constexpr Duration kCopyPoll = 20s;
constexpr const char* kCorrectionMark = " Corrected.";

std::size_t occurrences_in(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != text.npos; ++at) ++count;
  return count;
}

}  // namespace

NodeIndex StatusWorkload::any_peer() {
  return context_.cluster.placement().route(random_.below(context_.cluster.size()));
}

void StatusWorkload::declare(NodeIndex peer) {
  const nlohmann::json page{{"title", "Status"},
                            {"url", "https://status.test"},
                            {"components", {{"api", "API"}, {"web", "Web"}}},
                            {"s3", "s3://status/public"}};
  context_.admin.ask(peer, {"POST", "/apply", {{"status_page", page}}},
                     [](const AdminClient::Response&) {});
}

void StatusWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.status_updates == 0) return;
  context_.scheduler.at(1s, [this] { declare(any_peer()); });
  const Duration mean = Duration(1min) / static_cast<std::int64_t>(options.status_updates);
  for (Time at = 2s; at < options.length; at += 1ms + random_.exponential(mean))
    context_.scheduler.at(at, [this] { step(); });
}

AdminClient::Question StatusWorkload::next_publication(const std::string& incident) {
  constexpr std::array kStatuses{"investigating", "identified", "monitoring", "resolved"};
  constexpr std::array kStates{"operational", "degraded_performance", "major_outage"};
  const std::string text = "news " + std::to_string(++drawn_) + '.';
  nlohmann::json body{{"title", "Trouble"}, {"body", text}};
  body["status"] = kStatuses.at(random_.below(kStatuses.size()));
  const char* component = random_.chance(1, 2) ? "api" : "web";
  body["components"][component] = kStates.at(random_.below(kStates.size()));
  return {.method = "POST",
          .target = kPublicIncidentsRoute + (incident.empty() ? "" : '/' + incident + "/updates"),
          .body = std::move(body),
          .idempotency_key = text};
}

void StatusWorkload::step() {
  const std::uint64_t percent = published_.empty() ? 0 : random_.below(100);
  const NodeIndex peer = any_peer();
  if (percent < 20) return publish(next_publication(""), peer, 2);
  // Most requests are about recent updates, so that they meet.
  const std::size_t index =
      published_.size() - 1 - random_.below(std::min<std::size_t>(published_.size(), 4));
  Published& chosen = published_[index];
  if (percent < 65) return publish(next_publication(chosen.incident), peer, 2);
  const std::string target =
      crdt::concat(kPublicIncidentsRoute, "/", chosen.incident, "/updates/", chosen.id);
  if (percent < 80) {
    return context_.admin.ask(peer, {"PATCH", target, {{"body", chosen.body + kCorrectionMark}}},
                              [this, index](const AdminClient::Response& answer) {
                                published_[index].is_corrected |= answer.status == 200;
                              });
  }
  chosen.may_be_withdrawn = true;
  context_.admin.ask(peer, {"DELETE", target}, [this, index](const AdminClient::Response& answer) {
    published_[index].is_withdrawn |= answer.status == 200;
  });
}

void StatusWorkload::publish(const AdminClient::Question& question, NodeIndex peer, int retries) {
  context_.admin.ask(peer, question, [=, this](const AdminClient::Response& answer) {
    // A fault has lost the page's declaration, or it has not arrived.
    if (answer.status == 404 && question.target == kPublicIncidentsRoute) declare(peer);
    const nlohmann::json& incident = slack::child(answer.body, "incident");
    const std::string body = slack::string_at(question.body, "body");
    for (const nlohmann::json& update : slack::child(incident, "updates")) {
      if (slack::string_at(update, "body") != body ||
          std::ranges::contains(published_, body, &Published::body)) {
        continue;
      }
      published_.push_back(
          {slack::string_at(incident, "id"), slack::string_at(update, "id"), body});
    }
    // A proxy can also lose a successful answer.
    if (retries == 0 || (answer.status == 201 && !random_.chance(1, 5))) return;
    context_.scheduler.after(random_.exponential(5s), [=, this] {
      if (context_.scheduler.now() < context_.plan.options.length)
        publish(question, any_peer(), retries - 1);
    });
  });
}

std::optional<std::string> StatusWorkload::fetch(NodeIndex peer, const std::string& path) {
  constexpr std::uint64_t kUuidHigh = 0x57A7;
  const auto reply = std::make_shared<std::optional<std::optional<node::HttpReply>>>();
  context_.cluster.machine(peer).process().request(
      {.uuid = {kUuidHigh, ++drawn_},
       .listener = node::Listener::kStatus,
       .method = "GET",
       .target = '/' + path},
      [reply](const std::optional<node::HttpReply>& answer) { *reply = answer; });
  for (int waits = 0; !*reply && waits < 1000; ++waits) context_.pass(2ms);
  const std::optional<node::HttpReply> answer = reply->value_or(std::nullopt);
  return answer && answer->status == 200 ? std::optional(answer->body) : std::nullopt;
}

void StatusWorkload::check_pages(NodeIndex peer, const AffectedDocuments& affected) {
  std::map<std::string, std::string> pages;  // By incident.
  for (const Published& one : published_) {
    if (one.may_be_withdrawn && !one.is_withdrawn) continue;
    const Check check =
        one.is_withdrawn ? Check::kWithdrawnUpdateIsGone : Check::kPublicUpdateIsKept;
    if (!context_.coverage.runs_unless(
            affected.contains(slack::documents::kPublicIncident.key(one.incident)), check))
      continue;
    const auto [page, is_new] = pages.try_emplace(one.incident);
    if (is_new) page->second = fetch(peer, "incidents/" + one.incident + ".html").value_or("");
    const std::size_t count = occurrences_in(page->second, '>' + one.body);
    if (count == 1 && one.is_corrected &&
        occurrences_in(page->second, '>' + one.body + kCorrectionMark) == 0)
      return fail(check, crdt::concat("the correction of \"", one.body, "\" is lost"));
    if (count == (one.is_withdrawn ? 0U : 1U)) continue;
    return fail(check, crdt::concat(std::string(1, letter_of(peer)), " shows \"", one.body,
                                    "\" of ", one.incident, " ", std::to_string(count), " times"));
  }
}

std::string StatusWorkload::copy_difference(NodeIndex peer) {
  std::set<std::string> paths{"index.html", "history.html", "history.atom", "api/v2/summary.json"};
  for (const Published& one : published_) paths.insert("incidents/" + one.incident + ".html");
  const auto& objects = context_.cluster.api().status_bucket().objects;
  for (const std::string& path : paths) {
    const auto served = fetch(peer, path);
    const auto object = objects.find("public/" + path);
    // A fault can have lost an incident, but not the front page.
    if (!served && path.starts_with("incidents/")) continue;
    if (object == objects.end() || object->second != served) return path;
  }
  return "";
}

void StatusWorkload::await_copy(NodeIndex peer) {
  context_.coverage.ran(Check::kCopyEqualsStatusPage);
  const Time until = context_.scheduler.now() + kCopyCurrentWithin;
  for (std::string path; !(path = copy_difference(peer)).empty(); context_.pass(kCopyPoll)) {
    if (context_.scheduler.now() >= until)
      return fail(Check::kCopyEqualsStatusPage, path + " differs");
  }
}

void StatusWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.status_updates == 0) return;
  const NodeIndex first = healed.peers.front();
  const bool is_declared = fetch(first, "").has_value();
  if (!is_declared) declare(first);
  // A peer that is gone for good can have uploaded an update that no other has. The copy then
  // keeps it until the next one.
  if (!is_declared || healed.peers.size() < context_.cluster.size()) {
    context_.pass(5s);
    publish(next_publication(""), first, 0);
  }
  context_.pass(30s);
  for (const NodeIndex peer : healed.peers) check_pages(peer, healed.affected);
  await_copy(first);
  for (const Published& one : published_) {
    if (!one.is_withdrawn ||
        healed.affected.contains(slack::documents::kPublicIncident.key(one.incident)))
      continue;
    const auto& objects = context_.cluster.api().status_bucket().objects;
    const auto page = objects.find("public/incidents/" + one.incident + ".html");
    if (page != objects.end() && occurrences_in(page->second, '>' + one.body) > 0)
      fail(Check::kWithdrawnUpdateIsGone, "the copy has \"" + one.body + "\" of " + one.incident);
  }
}

void StatusWorkload::fail(Check check, std::string detail) {
  context_.verdict.fail({check, std::move(detail), context_.scheduler.now()});
}

}  // namespace simulation
