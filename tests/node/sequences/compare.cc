#include "tests/node/sequences/compare.h"

#include <algorithm>
#include <cctype>
#include <map>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace tests::sequences {
namespace {

constexpr std::size_t kReplyBytesShown = 300;

bool has_word(const std::string& text, const std::string& word) {
  return !std::ranges::search(text, word, [](unsigned char a, unsigned char b) {
            return std::tolower(a) == std::tolower(b);
          }).empty();
}

bool is_ring(const Message& message) {
  return message.kind == Message::Kind::kRing || message.kind == Message::Kind::kDelayedRing;
}

std::optional<Breach> compare_messages(const World& world, std::vector<Message> received) {
  const Time tolerance = world.setup.tolerance();
  std::multimap<Time, Breach> breaches;
  std::vector<Expected> expected = world.expected;
  std::ranges::stable_partition(expected, &Expected::is_required);
  for (const Expected& one : expected) {
    const Message& wanted = one.message;
    const auto found = std::ranges::find_if(received, [&](const Message& message) {
      return message.to == wanted.to && message.kind == wanted.kind &&
             message.alert == wanted.alert &&
             std::chrono::abs(message.at - wanted.at) <= tolerance &&
             (message.kind != Message::Kind::kNotice || has_word(message.text, one.words.front()));
    });
    if (found == received.end()) {
      if (one.is_required)
        breaches.emplace(wanted.at, Breach{one.rule, text_of(wanted) + " is missing"});
      continue;
    }
    for (const std::string& word : one.words) {
      if (has_word(found->text, word)) continue;
      breaches.emplace(wanted.at, Breach{one.rule, crdt::concat(text_of(wanted), " lacks \"", word,
                                                                "\": ", found->text)});
    }
    received.erase(found);
  }
  for (const Message& message : received) {
    if (!is_ring(message)) continue;
    breaches.emplace(message.at,
                     Breach{world.rule_at(message.at), text_of(message) + " is needless"});
  }
  if (breaches.empty()) return std::nullopt;
  return breaches.begin()->second;
}

bool status_fits(const Status& shown, const Status& wanted, Time tolerance) {
  return shown.attention == wanted.attention &&
         (wanted.reason.empty() || shown.reason == wanted.reason) &&
         (wanted.by.empty() || wanted.by == kScript || shown.by == wanted.by) &&
         (!wanted.until ||
          (shown.until && std::chrono::abs(*shown.until - *wanted.until) <= tolerance));
}

std::optional<Breach> compare_statuses(const Model& model, Site& site) {
  const World& world = model.world();
  const int rule = world.rule_at(world.now);
  std::map<std::string, Status> statuses = site.statuses(0);
  if (world.setup.peers > 1) {
    std::map<std::string, Status> others = site.statuses(1);
    if (others != statuses) {
      return Breach{rule, crdt::concat("one peer shows ", text_of(statuses[kDisk]),
                                       ", and the other ", text_of(others[kDisk]))};
    }
  }
  for (const char* alert : {kDisk, kQueue}) {
    const std::vector<Status> wanted = model.statuses_of(alert);
    const auto fits = [&](const Status& one) { return status_fits(statuses[alert], one, 2s); };
    if (std::ranges::any_of(wanted, fits)) continue;
    // By rule 5, every hold has an end.
    const bool is_endless = statuses[alert].reason == wanted.front().reason &&
                            !statuses[alert].until && wanted.front().until;
    return Breach{is_endless ? 5 : rule, crdt::concat(alert, " is ", text_of(statuses[alert]),
                                                      ", but must be ", text_of(wanted.front()))};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Breach> compare(const Event& event, Model& model, Site& site) {
  CHECK(model.apply(event));
  const std::string reply = site.perform(event);
  site.pass_until(model.world().now);
  const std::vector<Message> received = site.take_messages();
  // Until the peers have merged, each rings for the answers that it knows.
  if (model.is_cut()) return std::nullopt;
  std::optional<Breach> breach;
  if (event.verb != Verb::kHeal) breach = compare_messages(model.world(), received);
  if (!breach) breach = compare_statuses(model, site);
  for (const std::string& alert : model.still_ringing()) {
    if (!breach && !reply.contains(alert))
      breach = Breach{8, crdt::concat("the reply does not say that ", alert, " still rings")};
  }
  if (!breach) return std::nullopt;
  for (const Message& message : received) breach->problem += "\n  Sent: " + text_of(message);
  breach->problem += "\n  Shown: " + text_of(site.statuses(0)[kDisk]);
  if (!reply.empty()) breach->problem += "\n  Reply: " + reply.substr(0, kReplyBytesShown);
  return breach;
}

}  // namespace tests::sequences
