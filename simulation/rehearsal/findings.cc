#include "simulation/rehearsal/findings.h"

#include <algorithm>
#include <cctype>
#include <functional>
#include <ranges>
#include <tuple>
#include <utility>

#include "crdt/base/duration.h"
#include "node/os/time_zone.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace simulation::rehearsal {
namespace {

using crdt::concat;
using slack::oncall::Interval;

constexpr std::size_t kNamedInFindingMax = 3;
constexpr const char* kShortenWaits = "Shorten the waits of its policy.";

// A finding's text, without its times and its services. Those go between `before` and `after`.
struct Wording {
  std::string before;
  std::string after;

  auto operator<=>(const Wording&) const = default;
};

std::string some_of(std::vector<std::string> names) {
  const std::size_t total = names.size();
  names.resize(std::min(total, kNamedInFindingMax));
  return slack::incident::listed_some(std::move(names), total);
}

class CaseWording {
 public:
  CaseWording(const Installation& installation, const Night& night, const Outage& failure,
              const Rings& rings)
      : installation_(installation),
        chain_(*night.chain),
        staffing_(*night.staffing),
        failure_(failure),
        rings_(rings),
        within_(night.is_cut_short() ? " within two hours" : "") {}

  [[nodiscard]] Wording of(Weakness weakness) const {
    const std::string cause = failure_.empty() ? ""
                                               : concat(" if ", label_of(installation_, failure_),
                                                        failure_.size() == 1 ? " fails" : " fail");
    switch (weakness) {
      case Weakness::kNobody:
        return {"nobody is woken for ",
                concat(within_, cause, ". ", advice(staffing_.first, false))};
      case Weakness::kMissed:
        return {who_is(staffing_.first) + " not woken for ",
                concat(cause, ". ", instead(), " ", advice(staffing_.first, false))};
      case Weakness::kLate:
        return {
            "the first ring for ",
            concat(" comes after ", crdt::duration_text(rings_.front().after), cause, ". ",
                   failure_.empty() ? "Shorten the delays of its policy and of the first contacts."
                                    : advice(staffing_.first, false))};
      case Weakness::kMuted:
        return {"the first ring for ",
                concat(" cannot ring a muted phone", cause, ": it reaches ", names(woken_first()),
                       " only by ", first_contacts(), ". ", advice(woken_first(), true))};
      case Weakness::kGap:
        return {"nobody is on call for ", concat(". ", instead(), " Put someone on call.")};
      case Weakness::kAway:
        return {"a backup for ", concat(" is missing, because ", who_is(staffing_.away),
                                        " away. Name someone else in that step.")};
      case Weakness::kAlone:
        return {concat("only ", who_is(woken_first()), " woken for "),
                concat(within_, ", even without an answer. ",
                       within_.empty() ? "Add a backup or a fallback." : kShortenWaits)};
    }
    std::unreachable();
  }

 private:
  [[nodiscard]] std::string names(const std::set<std::string>& handles) const {
    std::vector<std::string> all;
    all.reserve(handles.size());
    for (const std::string& handle : handles) all.push_back(chain_.names.at(handle));
    return some_of(std::move(all));
  }

  [[nodiscard]] std::string who_is(const std::set<std::string>& handles) const {
    return names(handles) + (handles.size() == 1 ? " is" : " are");
  }

  [[nodiscard]] std::set<std::string> woken_first() const {
    return first_ring_of(rings_) | std::views::transform(&Ring::person) |
           std::ranges::to<std::set>();
  }

  [[nodiscard]] std::string first_contacts() const {
    std::set<std::string> labels;
    for (const Ring& ring : first_ring_of(rings_)) labels.insert(label_of_provider(ring.contact));
    return some_of({labels.begin(), labels.end()});
  }

  [[nodiscard]] std::string instead() const {
    const Ring& ring = rings_.front();
    std::set<std::string> people;
    for (const Ring& one : rings_) {
      if (one.after <= ring.after + std::chrono::seconds(1)) people.insert(one.person);
    }
    return who_is(people) + " woken instead" +
           (ring.after.count() == 0 ? "." : ", after " + crdt::duration_text(ring.after) + '.');
  }

  [[nodiscard]] bool has_failed(const std::string& provider) const {
    return std::ranges::any_of(failure_, [&](std::size_t index) {
      return installation_.parts[index].peers.empty() &&
             installation_.parts[index].name == provider;
    });
  }

  // Returns "" unless the contact is of no use for want of a peer with its provider.
  [[nodiscard]] std::string advice_about(const slack::oncall::Provider& provider) const {
    std::string set_up;
    int peer = 0;
    for (const std::set<std::string>& own : installation_.providers) {
      const bool is_lost = installation_.loses_peer(failure_, ++peer);
      for (const std::string& carrier : provider.carriers()) {
        if (own.contains(carrier) && (!is_lost || has_failed(carrier))) return "";
        if (own.contains(carrier)) set_up = carrier;
      }
    }
    if (!set_up.empty()) return "Set up " + label_of_provider(set_up) + " on all peers.";
    return concat("Set up ",
                  label_of_provider(provider.section != nullptr ? provider.section->name
                                                                : std::string(provider.name)),
                  ".");
  }

  [[nodiscard]] std::string advice(const std::set<std::string>& people,
                                   bool for_muted_phone) const {
    if (installation_.loses_all_peers(failure_)) return "Add a peer at another site.";
    if (people.empty()) return "Put someone on call.";
    bool has_failing_contact = false;
    std::set<std::string> kinds;
    std::chrono::seconds delay{0};
    for (const std::string& handle : people) {
      for (const slack::oncall::Contact& contact : contacts_in(chain_, handle)) {
        kinds.emplace(contact.provider->name);
        delay = std::max(delay, contact.after);
        if (for_muted_phone && !contact.provider->rings_muted_phone) continue;
        if (std::string text = advice_about(*contact.provider); !text.empty()) return text;
        has_failing_contact |= std::ranges::any_of(contact.provider->carriers(),
                                                   std::bind_front(&CaseWording::has_failed, this));
      }
    }
    if (kinds == std::set{std::string(slack::oncall::kPagerDuty)})
      return has_failing_contact ? "Add a person to that step." : "Set that service's routing key.";
    const std::string give = "Give " + names(people);
    if (has_failing_contact)
      return concat(give, failure_.size() == 1 ? " a second" : " another", " provider",
                    for_muted_phone ? " that can." : ".");
    if (for_muted_phone) return give + " Pushover, SMS or a call, without a delay.";
    if (kinds.empty()) return give + " a contact that Muster can send to.";
    return delay.count() > 0 ? give + " a contact without a delay." : kShortenWaits;
  }

  const Installation& installation_;
  const Chain& chain_;
  const Staffing& staffing_;
  const Outage& failure_;
  const Rings& rings_;
  std::string within_;
};

bool follows_from_less(const NightResult& result, const Outage& failure, Weakness weakness) {
  for (const auto& [less, rings] : result.rings) {
    if (less == failure || !std::ranges::includes(failure, less)) continue;
    const std::set<Weakness> known = weaknesses_of(result.night, less, rings);
    if (known.contains(weakness) || known.contains(Weakness::kNobody)) return true;
  }
  return false;
}

// Returns "" for the whole range. A time at midnight, or at an end of the range, is only a day.
std::string times_text(const std::vector<Interval>& times, const Interval& range,
                       const std::string& zone) {
  if (times.front() == range) return "";
  const slack::ReaderClock clock{range.first, slack::offset_of_zone(zone, node::utc_offset_of), ""};
  bool has_clock = false;
  const auto shown = [&](crdt::WallTime time) {
    const std::string text = slack::shown_time(time, clock);
    const bool is_day = time == range.first || time == range.second || text.ends_with(" 00:00");
    has_clock |= !is_day;
    return is_day ? text.substr(0, text.rfind(' ')) : text;
  };
  std::string text =
      concat("From ", shown(times.front().first), " to ", shown(times.front().second));
  if (has_clock) text += zone == "UTC" ? " UTC" : " (" + zone + ')';
  if (times.size() > 1) text += ", and " + slack::incident::count_of(times.size() - 1, "more time");
  return text + ", ";
}

}  // namespace

std::string label_of(const Installation& installation, const Outage& failure) {
  std::vector<std::string> labels;
  labels.reserve(failure.size());
  for (const std::size_t part : failure) labels.push_back(installation.parts[part].label);
  return some_of(std::move(labels));
}

std::vector<Finding> findings_of(const Copy& copy, const Installation& installation,
                                 const std::vector<NightResult>& results) {
  std::map<std::pair<const Chain*, Wording>, Finding> by_chain;
  for (const NightResult& result : results) {
    for (const auto& [failure, rings] : result.rings) {
      for (const Weakness weakness : weaknesses_of(result.night, failure, rings)) {
        if (follows_from_less(result, failure, weakness)) continue;
        const Wording wording =
            CaseWording(installation, result.night, failure, rings).of(weakness);
        const Finding first{.weakness = weakness, .failure = failure, .night = result.night};
        by_chain.try_emplace({result.night.chain, wording}, first)
            .first->second.times.append_range(result.night.staffing->times);
      }
    }
  }
  std::map<std::pair<Wording, std::vector<Interval>>, Finding> joined;
  for (auto& [key, one] : by_chain) {
    one.times = slack::oncall::without_overlaps(std::move(one.times));
    joined.try_emplace({key.second, one.times}, one)
        .first->second.services.append_range(key.first->services);
  }
  std::vector<Finding> all;
  for (auto& [key, one] : joined) {
    one.services.assign_range(one.services | std::ranges::to<std::set>());
    one.text = concat(times_text(one.times, copy.range, one.night.chain->zone), key.first.before,
                      some_of(one.services), key.first.after);
    one.text.front() =
        static_cast<char>(std::toupper(static_cast<unsigned char>(one.text.front())));
    all.push_back(std::move(one));
  }
  std::ranges::stable_sort(all, {}, [](const Finding& one) {
    return std::tuple(one.weakness, one.failure.size(), one.times.front().first);
  });
  return all;
}

}  // namespace simulation::rehearsal
