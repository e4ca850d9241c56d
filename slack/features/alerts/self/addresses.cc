#include "slack/features/alerts/self/addresses.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/sites/addresses.h"
#include "slack/domain/sites/published.h"

namespace slack::alerts {
namespace {

using sites::Address;
using sites::AddressState;

constexpr const char* kFailingAddressCode = "failing-address";
constexpr std::chrono::minutes kAddressLostAfter{4};  // Enough for a reboot.
constexpr const char* kRepairAddress =
    "Check the proxy there, its certificate and the name's DNS record";

std::vector<Address> watched_addresses(FeatureContext& context, const PeerFacts& facts) {
  return sites::public_addresses(context, facts, oncall::shared_urls(context.settings()));
}

bool has_no_working_address(const std::vector<Address>& all) {
  const auto has = [&](AddressState state) {
    return std::ranges::contains(all, state, &Address::state);
  };
  return has(AddressState::kFails) && !has(AddressState::kWorks) && !has(AddressState::kDisputed);
}

std::string address_subject(const Address& address) {
  return address.site.empty()
             ? "The address " + address.url
             : crdt::concat("The address of site ", address.site, ", ", address.url, ",");
}

}  // namespace

// AddressTroubles raises their alerts, without waiting for a health check.
Findings address_findings(FeatureContext& context) {
  const PeerFacts facts = context.peer_facts();
  Findings findings;
  if (facts.has_older_peer || !context.settings().of<sites::Place>().is_known()) return findings;
  if (const std::string clash = sites::clash_between(sites::places_of_members(context));
      !clash.empty()) {
    findings.push_back(
        {"doubled-address", clash,
         "Correct site.url in the configuration of the peer that has the wrong one"});
  }
  for (const Address& address : watched_addresses(context, facts)) {
    const std::string subject = address_subject(address);
    if (address.state == AddressState::kFails) {
      findings.push_back(with_self_alert(
          SelfAlert::kNever,
          {kFailingAddressCode,
           crdt::concat(subject, " no longer leads to Muster: ", address.error), kRepairAddress}));
    } else if (address.state == AddressState::kDisputed) {
      findings.push_back({"disputed-address",
                          subject + " seems to work, but not for every peer that has reached it",
                          "Check the peers' network. `muster selftest` tries the address", false});
    } else if (address.state == AddressState::kUnproven) {
      findings.push_back(
          {"unwatched-address",
           subject + " has not answered any peer yet, so Muster would not notice its failure",
           "If it works from outside, let the peers reach it, or check it with an outside monitor. "
           "Otherwise, set up its proxy with `muster proxy`",
           false});
    }
  }
  return findings;
}

void AddressTroubles::add_to(Troubles& troubles, FeatureContext& context, const PeerFacts& facts) {
  auto before = std::exchange(failing_since_, {});
  const std::vector<Address> all = watched_addresses(context, facts);
  // For a peer that is cut off, its own network is the likelier cause.
  const bool can_judge = !context.isolation().is_cut_off;
  const auto due_of = [&](const std::string& url) {
    if (!can_judge) return crdt::Instant::max();
    failing_since_[url] = before.try_emplace(url, context.now().steady).first->second;
    return failing_since_[url] + kAddressLostAfter;
  };
  Trouble trouble{.code = kFailingAddressCode};
  std::vector<std::string> urls;
  for (const Address& address : all) {
    if (address.state != AddressState::kFails) continue;
    urls.push_back(address.url);
    trouble.error = address.error;
    // The loss of a site's peers has its own alert, and a drained site is being worked on.
    if (!address.has_peers) continue;
    trouble.members.insert(address.url);
    trouble.due = std::min(trouble.due, due_of(address.url));
  }
  if (urls.empty()) return;
  if (has_no_working_address(all)) {
    troubles.push_back({.code = kNoAddressCode,
                        .title = "Monitors and phones cannot reach Muster at " + listed(urls),
                        .advice = crdt::concat("No alert comes in, and no link in a page works. ",
                                               kRepairAddress, "."),
                        .error = trouble.error,
                        .due = due_of(""),
                        .urgent_since = context.cluster_time()});
    trouble.due = crdt::Instant::max();
  }
  trouble.title = "Muster does not answer at " + listed(urls);
  trouble.advice = crdt::concat("New pages link to another address. ", kRepairAddress, ".");
  troubles.push_back(std::move(trouble));
}

}  // namespace slack::alerts
