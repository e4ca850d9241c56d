#include "node/admin/rehearsal.h"

#include <memory>
#include <ranges>
#include <utility>

#include "node/admin/apply.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/secret_marks.h"
#include "slack/domain/rehearsal/chains.h"
#include "slack/domain/sites/published.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/long_work.h"

namespace node {
namespace {

std::set<std::string> providers_of_cluster(const ReplicaConfig& config) {
  std::set<std::string> names;
  for (const auto& [name, settings] :
       config.app.of<slack::oncall::PagingSettings>().shared.providers) {
    if (!settings.url.empty()) names.insert(name);
  }
  if (config.app.has_slack && config.slack_calls) names.emplace(slack::oncall::kDirectMessages);
  return names;
}

std::vector<std::string> unreachable_peer_notes(const AdminContext& context) {
  std::vector<std::string> notes;
  if (context.peer == nullptr) return notes;
  for (const gossip::PeerStatus& peer : context.peer->status()) {
    if (!peer.is_reachable())
      notes.push_back("The peer " + peer.name +
                      " is unreachable now, but is rehearsed as running.");
  }
  return notes;
}

void reply_with_copy(AdminContext& context, const AdminRequest& request, nlohmann::json file,
                     bool is_to_rehearse) {
  static constexpr slack::LongKind kCopies{
      "this peer is preparing other rehearsals; try again in a moment",
      slack::LongKind::Order::kOneByOne, 4};
  const auto stored = slack::stored_settings(context.documents);
  if (!stored) return refuse(context, request, 503, stored.error().message);
  const auto copier = std::make_shared<RehearsalCopier>(
      view_of_peer(context), **stored, std::move(file), request.query.at("prune") == "true");
  copier->copy.peers = copied_peers(copier->peer, providers_of_cluster(context.config));
  copier->copy.notes = unreachable_peer_notes(context);
  const auto work = [=, exchange = request.http.exchange](AdminContext& later,
                                                          slack::Budget& budget) {
    while (const std::size_t weight = copier->steps.run_next()) {
      if (!budget.spend(weight * 3 * slack::Budget::kItem)) return false;
    }
    auto text = copier->text();
    HttpReply& reply = later.effects.replies.emplace_back(exchange, text ? 200 : 400);
    reply.body = text ? *std::move(text) : slack::json_text({{"error", text.error().message}});
    reply.is_to_rehearse = is_to_rehearse && reply.status == 200;
    if (reply.is_to_rehearse) reply.content_type = "text/event-stream";
    return true;
  };
  if (!context.queue_long(kCopies, work)) refuse(context, request, 503, kCopies.refusal);
}

}  // namespace

std::vector<slack::rehearsal::CopiedPeer> copied_peers(const slack::PeerView& peer,
                                                       const std::set<std::string>& shared) {
  auto own = slack::oncall::providers_in_files(peer);
  const auto published = slack::sites::published_peers(*peer.documents);
  const std::set<std::string> known = slack::oncall::provider_names();
  std::vector<slack::rehearsal::CopiedPeer> peers;
  for (const std::string& name : peer.peer_names() | std::ranges::to<std::set>()) {
    auto& copied = peers.emplace_back(name, "", shared);
    if (published && published->contains(name)) copied.site = published->at(name).place.site;
    copied.providers.merge(own[name]);
    std::erase_if(copied.providers, [&](const std::string& one) { return !known.contains(one); });
  }
  return peers;
}

RehearsalCopier::RehearsalCopier(slack::PeerView view, StoredSettings settings, nlohmann::json file,
                                 bool prune)
    : peer(std::move(view)), stored(std::move(settings)) {
  if (!file.is_null()) planner.emplace(std::move(file), stored, prune, &peer).add_steps(steps);
  steps.nest([this](slack::work::Steps& inner) {
    if (planner && !planner->is_usable()) return;
    setup.emplace(planner ? planner->plan.proposal->new_values : unchanged);
    slack::rehearsal::add_chain_steps(inner, *setup, copy);
  });
}

crdt::Result<std::string> RehearsalCopier::text() {
  if (!setup) return planner.value().error.value_or(crdt::Error(planner.value().plan.refusal));
  if (setup->incomplete())
    return crdt::Error(
        "a stored setting is corrupt, so the answer could be wrong; run muster doctor");
  return to_text(copy);
}

void serve_rehearsal_copy(AdminContext& context, const AdminRequest& request) {
  auto file = request.http.body.empty() ? crdt::Result<nlohmann::json>(nlohmann::json())
                                        : slack::parse_edited_file(request.http.body);
  if (!file) return refuse(context, request, 400, file.error().message);
  reply_with_copy(context, request, *std::move(file), false);
}

void serve_rehearsal(AdminContext& context, const AdminRequest& request) {
  reply_with_copy(context, request, nullptr, true);
}

}  // namespace node
