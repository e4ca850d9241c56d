#include "simulation/paging/checks.h"

#include <algorithm>
#include <exception>

#include "crdt/repository/repository.h"
#include "simulation/plan/plan.h"
#include "slack/incident/model/pages.h"
#include "slack/incident/vocabulary/channel_key.h"

namespace simulation {
namespace {

// A request that began during a fault can end this much later, and its receipt must spread.
constexpr Duration kPagingCalmAfter = 15s;

// Returns none if the store cannot be read.
std::vector<slack::incident::Page> pages_stored_on(Cluster& cluster, NodeIndex peer,
                                                   const std::string& incident) {
  std::vector<slack::incident::Page> pages;
  node::Store& store = cluster.store(peer);
  try {
    crdt::Repository repository;
    repository.use(store.begin());
    const auto document =
        repository.copy_of(std::string(slack::incident::kChannelKeyPrefix) + incident);
    if (document) pages = slack::incident::read_pages(*document);
  } catch (const std::exception&) {
    pages.clear();
  }
  store.abort();
  return pages;
}

}  // namespace

void PagingChecks::fail(const char* kind, const char* property, const std::string& detail) {
  verdict_.fail({kind, property, detail, scheduler_.now()});
}

void PagingChecks::attempted(const PageMessage& message, bool accepted) {
  for (const PageName& name : message.pages) {
    const std::string what = names_of({message.sender}) + " sent " + message.person + " (" +
                             message.label + ") the page of " + name.incident;
    for (const auto& page : pages_stored_on(cluster_, message.sender, name.incident)) {
      if (page.id != name.page || page.acknowledgements.empty()) continue;
      fail("safety", "no peer pages after it knows of the acknowledgement", what);
    }
    if (!accepted) continue;
    watched_[name.incident].reached.emplace(message.person, message.label);
    const auto [first, added] =
        accepted_at_.try_emplace({name, message.person, message.label}, scheduler_.now());
    if (added || troubled_at_ + kPagingCalmAfter > first->second) continue;
    fail("safety", "without faults, a page is sent once",
         what + ", which was accepted at " + to_text(first->second));
  }
}

void PagingChecks::sample(const std::vector<bool>& able, bool calm) {
  const Time now = scheduler_.now();
  if (!calm) troubled_at_ = now;
  for (NodeIndex peer = 0; peer < peers_.size(); ++peer) {
    PeerState& state = peers_[peer];
    const auto life = cluster_.life(peer);
    if (std::exchange(state.life, life) != life || !life || !able[peer] || cluster_.paused(peer)) {
      state.able_since = now;
      continue;
    }
    if (cluster_.busy(peer)) continue;
    for (auto& [incident, watched] : watched_) {
      if (watched.finished()) continue;
      if (watched.held_since.contains(peer)) {
        check_bound(incident, watched, peer);
      } else if (!pages_stored_on(cluster_, peer, incident).empty()) {
        watched.held_since[peer] = now;
      }
    }
  }
}

void PagingChecks::check_bound(const std::string& incident, const Watched& watched,
                               NodeIndex peer) {
  const Time since = std::max(watched.held_since.at(peer), peers_[peer].able_since);
  for (std::size_t step = 0; step < kPagedPeople.size(); ++step) {
    for (const auto& [label, after] : kPagedContacts) {
      const Time due = since + kPagingStepWait * step + after;
      if (watched.reached.contains({kPagedPeople.at(step), label})) continue;
      if (scheduler_.now() <= due + send_bound(peers_.size())) continue;
      fail("liveness", "a page that is due is sent",
           std::string(kPagedPeople.at(step)) + " (" + label + ") was not paged for " + incident +
               ", although " + names_of({peer}) + " could send since " + to_text(since));
    }
  }
}

bool PagingChecks::unfinished() const {
  return !std::ranges::all_of(watched_, [](const auto& entry) { return entry.second.finished(); });
}

}  // namespace simulation
