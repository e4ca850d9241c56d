#include "slack/features/sites/watch.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/contacts/provider_settings.h"

namespace slack::sites {
namespace {

constexpr std::size_t kWitnessesMax = 3;
// A failure is known after one pause, two timeouts and one second, which is 21 seconds.
constexpr std::chrono::seconds kProbePause{10};
constexpr std::chrono::seconds kProbeTimeout{5};
constexpr std::chrono::seconds kSecondProbePause{1};
constexpr int kFailuresForVerdict = 2;
constexpr int kUnprovenSlowdownMax = 6;
constexpr std::chrono::seconds kAddressReviewEvery{5};
constexpr std::chrono::milliseconds kStartRecheck{500};
constexpr std::chrono::minutes kArrivalWrittenEvery{5};
constexpr std::size_t kProbeResponseBytesMax = 64 << 10;

std::string probe_answer(const std::string& key, std::string_view nonce) {
  return crdt::to_hex(hmac_sha256(key, nonce));
}

std::string probe_error(const HttpResult& result, const std::string& expected) {
  if (result.status == 0) return result.error.empty() ? "no response" : result.error;
  if (result.status != 200) return "HTTP " + std::to_string(result.status);
  return result.body == expected ? "" : "something other than this cluster answers";
}

// Notes that real requests arrive at an address whose probes fail.
void note_arrivals(const Address& address, const PeerFacts& facts, Published& own) {
  if (!address.failing_since) {
    own.arrivals.erase(address.url);
    return;
  }
  for (const auto& [host, at] : facts.arrivals) {
    if (!has_host(address.url, host) || at <= *address.failing_since) continue;
    crdt::WallTime& noted = own.arrivals[address.url];
    if (noted < *address.failing_since || noted + kArrivalWrittenEvery <= at) noted = at;
  }
}

}  // namespace

// An unknown name gets a worthless answer instead of an error, which would reveal the peers' names.
RouteResponse answer_probe(FeatureContext& context, const RouteRequest& request) {
  const auto peers = published_peers(context);
  if (!peers) return error_response(503, "this peer is repairing its data");
  const auto from = peers->find(request.query.at("from"));
  const std::string key = from != peers->end()
                              ? from->second.probe_key
                              : crdt::concat(peers->empty() ? "" : peers->begin()->second.probe_key,
                                             request.query.at("from"));
  return {200,
          "text/plain",
          probe_answer(key, request.query.at("nonce")),
          {{"Cache-Control", "no-store"}}};
}

std::optional<crdt::Instant> AddressWatch::tick() {
  const crdt::Instant now = context_.now().steady;
  const auto& place = context_.settings().of<Place>();
  if (!place.is_known()) return std::nullopt;
  if (now >= review_at_ || place != place_) {
    if (!context_.takes_alerts()) return now + kStartRecheck;
    place_ = place;
    review_at_ = now + kAddressReviewEvery;
    has_addresses_ = review();
  }
  return has_addresses_ ? std::optional(review_at_) : std::nullopt;
}

bool AddressWatch::review() {
  const auto peers = published_peers(context_);
  if (!peers) return true;
  const auto stored = peers->find(context_.peer_names().front());
  if (stored == peers->end() || stored->second.place != place_) {
    Published own =
        stored == peers->end() ? Published{.probe_key = context_.draw_secret()} : stored->second;
    // What the peer has reached from another machine says nothing about this one.
    if (own.place.host != place_.host) own.verdicts.clear();
    own.place = place_;
    publish(context_, own);
    review_at_ = context_.now().steady + kSecondProbePause;  // The others need the key.
    return true;
  }
  const PeerFacts facts = context_.peer_facts();
  const std::vector<Address> addresses =
      public_addresses(context_, facts, oncall::shared_urls(context_.settings()));
  const auto is_gone = [&](const auto& entry) {
    return !std::ranges::contains(addresses, entry.first, &Address::url);
  };
  Published own = stored->second;
  std::erase_if(own.verdicts, is_gone);
  std::erase_if(own.arrivals, is_gone);
  std::erase_if(probings_, is_gone);
  if (!facts.has_older_peer) {
    for (const Address& address : addresses) watch(address, facts, own);
  }
  if (own != stored->second) publish(context_, own);
  return !addresses.empty();
}

// The peers that have not reached an address take turns, so their number adds no probes.
std::chrono::seconds AddressWatch::pause_after(const Probing& probing, bool is_witness) const {
  if (is_witness) return probing.failures == 1 ? kSecondProbePause : kProbePause;
  const std::size_t turns = 1 + (context_.cluster().reachable - 1) / kWitnessesMax;
  return kProbePause * std::min(probing.failures, kUnprovenSlowdownMax) * turns;
}

void AddressWatch::watch(const Address& address, const PeerFacts& facts, Published& own) {
  const crdt::Instant now = context_.now().steady;
  const std::string& url = address.url;
  note_arrivals(address, facts, own);
  const auto rank = address.witnesses.find(context_.peer_names().front());
  if (std::cmp_greater_equal(std::distance(address.witnesses.begin(), rank), kWitnessesMax)) {
    own.verdicts.erase(url);
    probings_.erase(url);
    return;
  }
  const auto [entry, is_new] = probings_.try_emplace(url, Probing{now});
  Probing& probing = entry->second;
  if (is_new && !own.verdicts.contains(url))
    probing.due += kProbePause * (context_.live_rank(url).index / kWitnessesMax);
  if (const auto error = std::exchange(probing.result, {})) {
    probing.failures = error->empty() ? 0 : probing.failures + 1;
    if (error->empty()) own.verdicts[url] = {};
    const auto verdict = own.verdicts.find(url);
    const bool is_witness = verdict != own.verdicts.end();
    if (is_witness && probing.failures >= kFailuresForVerdict && !verdict->second.failing_since)
      verdict->second = {context_.cluster_time(), *error};
    probing.due = now + pause_after(probing, is_witness);
  }
  if (probing.is_running) return;
  if (now < probing.due) {
    review_at_ = std::min(review_at_, probing.due);
  } else if (running_ < kProbesAtOnceMax) {
    probing.is_running = true;
    probe(url, own.probe_key);
  }
}

void AddressWatch::probe(const std::string& url, const std::string& key) {
  const std::string nonce = to_string(context_.unique_id());
  const auto record = [this, url, expected = probe_answer(key, nonce)](const HttpResult& result) {
    --running_;
    review_at_ = context_.now().steady;
    if (const auto probing = probings_.find(url); probing != probings_.end()) {
      probing->second.is_running = false;
      probing->second.result = probe_error(result, expected);
    }
  };
  ++running_;
  const std::string query =
      encode_form({{"from", context_.peer_names().front()}, {"nonce", nonce}});
  context_.request({.url = crdt::concat(url, kProbePath, "?", query),
                    .method = "GET",
                    .timeout = kProbeTimeout,
                    .response_bytes_max = kProbeResponseBytesMax},
                   record);
}

}  // namespace slack::sites
