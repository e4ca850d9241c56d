#include "simulation/long_run/story/draw_story.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/story/draw_setup.h"
#include "simulation/long_run/story/rename.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using Words = std::vector<std::string>;

constexpr std::size_t kDrawnSenders = 6;
constexpr std::size_t kProblemsPerSender = 9;
constexpr std::size_t kProblemsPerGroup = 3;  // A message names that many, and counts the rest.
constexpr std::chrono::days kMonth{30};

class StoryDrawer {
 public:
  StoryDrawer(std::uint64_t seed, Duration length)
      : random_(seed, "story"),
        phones_(seed, "phones"),
        keeps_defaults_(seed % 2 == 0),
        story_{length, seed % 3 == 0},
        setups_(seed, seed % 2 == 0, story_.has_slack, length) {}

  Story draw(int peers) {
    story_.peers = peers;
    story_.setup = setups_.setup();
    people_ = entry_names(story_.setup, "people");
    add_phones();
    add_senders();
    add_outages();
    add_changes();
    add_mishaps();
    add_lost_messages();
    add_pages();
    add_absences();
    if (peers > 1) add_peer_faults();
    std::erase_if(story_.events, [&](const Event& one) { return one.at > story_.length; });
    std::ranges::stable_sort(story_.events, {}, &Event::at);
    return std::move(story_);
  }

 private:
  Duration span(Duration low, Duration high) {
    return std::chrono::floor<std::chrono::seconds>(random_.between(low, high));
  }

  // Returns the times of something that happens about that often in a month, in order.
  std::vector<Time> times(std::uint64_t per_month) {
    const auto month = static_cast<std::uint64_t>(Duration(kMonth).count());
    const std::uint64_t expected = per_month * static_cast<std::uint64_t>(story_.length.count());
    std::vector<Time> drawn((expected + random_.below(month)) / month);
    for (Time& at : drawn) at = span(1min, story_.length);
    std::ranges::sort(drawn);
    return drawn;
  }

  std::string severity_for(Format format) {
    if (format == Format::kUptimeKuma || format == Format::kHeartbeat) return "";
    if (format == Format::kOpsgenie) return random_.pick(Words{"P1", "P2", "P2", "P3", "P5", ""});
    const bool is_free = format == Format::kAlertmanager || format == Format::kGeneric;
    if (is_free && random_.chance(1, 8)) return random_.pick(Words{"", "DOWN", "urgent", "SEV-1"});
    return random_.pick(Words{"critical", "critical", "error", "error", "warning", "info"});
  }

  slack::Labels some_labels() {
    const std::string team = kDrawnServices.at(random_.below(kDrawnServices.size()));
    return {{"team", random_.chance(1, 15) ? team.substr(1) : team},  // A typing mistake.
            {"env", kDrawnEnvironments.at(random_.below(kDrawnEnvironments.size()))}};
  }

  void add_problems(const std::string& name, const Sender& sender) {
    const bool is_grouped = has_groups(sender.format);
    Problem problem{name, ""};
    std::string severity;
    for (std::size_t i = 0; i < kProblemsPerSender; ++i) {
      const std::string number = std::to_string(100 + story_.problems.size());
      if (!is_grouped || i % kProblemsPerGroup == 0) {
        problem = {name, (is_grouped ? "Group" : "Fault") + number, some_labels()};
        severity = severity_for(sender.format);
      }
      if (sender.format == Format::kAlertmanager) severity = severity_for(sender.format);
      // Monitors that were set up from one template use the same keys.
      if (!sender.key.empty() && i < 2) problem.key = "check-" + std::to_string(i);
      story_.problems["Fault" + number] = problem;
      severities_["Fault" + number] = severity;
    }
    story_.senders[name] = sender;
  }

  void add_senders() {
    const json& services = story_.setup.at("services");
    for (const auto& [service, entry] : services.items()) {
      if (!story_.senders.empty()) break;
      for (const json& key : slack::child(entry, "keys")) {
        add_problems("monitor" + std::to_string(story_.senders.size() + 1),
                     {Format::kPagerDuty, 0s, service, key.get<std::string>()});
      }
    }
    while (story_.senders.size() < kDrawnSenders) {
      Sender sender{random_.pick(std::vector{Format::kAlertmanager, Format::kAlertmanager,
                                             Format::kAlertmanagerToPagerDuty, Format::kGeneric,
                                             Format::kGeneric, Format::kPagerDuty,
                                             Format::kOpsgenie, Format::kUptimeKuma})};
      const bool repeats = has_groups(sender.format) ||
                           (sender.format != Format::kUptimeKuma && random_.chance(1, 2));
      if (repeats) sender.repeat = random_.pick(std::vector<Duration>{15min, 1h, 4h});
      if (random_.chance(2, 3))
        sender.service = random_.pick(entry_names(story_.setup, "services"));
      add_problems("monitor" + std::to_string(story_.senders.size() + 1), sender);
    }
    for (const auto& [name, entry] : slack::child(story_.setup, "heartbeats").items()) {
      const auto every = crdt::parse_duration(entry.at("every").get<std::string>());
      story_.senders["job"] = {Format::kHeartbeat, every.value()};
      story_.problems["Job"] = {"job", name};
    }
  }

  // Returns when the outage ends.
  Time add_flaps(const std::string& problem, Time at) {
    for (std::uint64_t left = random_.between(3, 10); left > 0; --left) {
      add({at, Verb::kBreak, "", problem, severities_[problem]});
      at += span(30s, 4min);
      add({at, Verb::kRecover, "", problem});
      at += span(20s, 3min);
    }
    return at;
  }

  Time add_outage(const std::string& problem, Time at) {
    const Format format = story_.sender_of(problem).format;
    if (format != Format::kHeartbeat && random_.chance(1, 10)) return add_flaps(problem, at);
    const Time end = at + (format == Format::kHeartbeat || random_.chance(1, 10) ? span(12h, 72h)
                                                                                 : span(3min, 3h));
    add({at, Verb::kBreak, "", problem, severities_[problem]});
    const bool has_key =
        format == Format::kGeneric || format == Format::kPagerDuty || format == Format::kOpsgenie;
    for (std::uint64_t left = has_key && random_.chance(1, 5) ? 2 : 0; left > 0; --left)
      add({span(at + 1s, end - 1s), Verb::kBreak, "", problem, severity_for(format)});
    if (has_groups(format) && random_.chance(1, 12))
      add({span(at + 1s, end - 1s), Verb::kSilence, "", problem, "", "", span(2h, 48h)});
    add({end, Verb::kRecover, "", problem, "", random_.chance(1, 20) ? "lost" : ""});
    return end;
  }

  void add_outages() {
    Words names;
    for (const auto& [name, problem] : story_.problems) names.push_back(name);
    std::map<std::string, Time> busy_until;
    Time last{0};
    std::uint64_t in_storm = 0;
    std::string problem;
    for (Time at : times(kOutagesPerMonth)) {
      const bool follows = in_storm > 0 || (last > 0s && random_.chance(1, 10));
      // A failure often takes its neighbor with it, which is in the same group.
      const auto neighbor = std::ranges::upper_bound(names, problem);
      problem =
          follows && in_storm == 0 && neighbor != names.end() ? *neighbor : random_.pick(names);
      if (follows) at = last + span(10s, in_storm > 0 ? 40s : 20min);
      in_storm = in_storm > 0 ? in_storm - 1 : random_.chance(1, 150) ? 15 : 0;
      last = at = std::max(at, busy_until[problem] + 1min);
      busy_until[problem] = add_outage(problem, at);
      starts_.push_back(at);
    }
  }

  // Half of what people do has to do with an outage.
  std::vector<Time> times_near_outages(std::uint64_t per_month) {
    std::vector<Time> drawn = times(per_month);
    for (Time& at : drawn) {
      if (starts_.empty() || random_.chance(1, 2)) continue;
      at = random_.pick(starts_);
      at += span(1s, 20min);
    }
    std::ranges::sort(drawn);
    return drawn;
  }

  // These name entries, so they follow the renames.
  void add_changes() {
    json setup = story_.setup;
    for (const Time at : times_near_outages(30)) {
      const std::string schedule = random_.pick(entry_names(setup, "schedules"));
      const std::uint64_t kind = random_.below(10);
      if (kind < 3) {
        add({at, Verb::kOverride, random_.pick(people_), schedule, "", "", span(2h, 120h)});
      } else if (kind < 5) {
        add({at, Verb::kSwap, random_.pick(people_), schedule, random_.pick(people_), "",
             span(24h, 96h)});
      } else if (kind < 6) {
        const char* section = random_.pick(std::vector{"schedules", "policies", "services"});
        const std::string name = random_.pick(entry_names(setup, section));
        add({at, Verb::kRename, "", section + ('/' + name), name + 'x'});
        setup = with_renamed(setup, story_.events.back().what, story_.events.back().with);
      } else if (json patch = setups_.edit(setup, at); !patch.empty()) {
        setup.merge_patch(patch);
        add({.at = at, .verb = Verb::kApply, .value = std::move(patch)});
      }
    }
  }

  void add_mishaps() {
    Words senders;
    for (const auto& [name, sender] : story_.senders) senders.push_back(name);
    const Words providers{"ntfy", "webhook", "email", "sms"};
    for (const Time at : times_near_outages(5)) {
      add({at,
           Verb::kMaintain,
           random_.pick(people_),
           "",
           "",
           "",
           span(30min, 6h),
           {{"team", kDrawnServices.at(random_.below(kDrawnServices.size()))}}});
    }
    for (const Time at : times_near_outages(1))
      add({at, Verb::kStall, "", random_.pick(senders), "", "", span(2h, 48h)});
    for (const Time at : times_near_outages(2))
      add({at, Verb::kReplaceToken, "", random_.pick(senders), "",
           random_.pick(Words{"", "advice"})});
    for (const Time at : times_near_outages(3))
      add({at, Verb::kRestart, "", "", "", "", span(0s, 20min)});
    for (const Time at : times_near_outages(1)) {
      add({at, Verb::kBackUp});
      add({at + span(1h, 24h), Verb::kRestore});
    }
    for (const Time at : times_near_outages(3))
      add({at, Verb::kFailProvider, "", random_.pick(providers), "", "", span(1min, 10min)});
    for (const Time at : times(10)) {
      const std::string person = random_.pick(people_);
      for (const std::string& provider : providers) {
        if (story_.setup["people"][person].contains(json::json_pointer("/contacts/0") / provider))
          add({at, Verb::kRefuseAddress, person, provider, "", "", span(24h, 96h)});
      }
    }
  }

  // Some people can be reached only by text, so that a cap or a lost text leaves no other contact.
  void add_phones() {
    if (!keeps_defaults_ && phones_.chance(1, 2)) story_.cap = phones_.between(1, 2);
    for (std::size_t i = 0; i < people_.size(); ++i) {
      if (!phones_.chance(1, 6)) continue;
      story_.setup["people"][people_[i]]["contacts"] =
          json::array({{{"sms", "+1500555020" + std::to_string(i)}}});
    }
  }

  void add_lost_messages() {
    for (const Time at : times(12)) {
      const std::string person = random_.pick(people_);
      for (const json& contact : slack::child(story_.setup["people"][person], "contacts")) {
        for (const char* provider : {"sms", "voice"}) {
          if (contact.contains(provider))
            add({at, Verb::kLoseMessages, person, provider, "", "", span(24h, 96h)});
        }
      }
    }
  }

  // A page ends before the next begins.
  void add_pages() {
    const Words services = entry_names(story_.setup, "services");
    Time free_at{0};
    for (int number = 100; const Time at : times(10)) {
      if (at < free_at) continue;
      add({at, Verb::kPage, random_.pick(people_), random_.pick(services),
           "Help" + std::to_string(number++), "", span(5min, 8h)});
      free_at = at + story_.events.back().length + 1h;
    }
  }

  void add_absences() {
    for (const Time at : times_near_outages(12)) {
      const std::string person = random_.pick(people_);
      const std::string colleague = random_.chance(1, 2) ? random_.pick(people_) : "";
      add({at, Verb::kGoAway, person, "", colleague, "", span(1h, 14 * 24h)});
      if (random_.chance(1, 4)) add({at + span(1min, 72h), Verb::kComeBack, person});
    }
  }

  // A peer that is removed is replaced: before that if it is healthy, and afterwards if it is dead.
  void add_peer_faults() {
    const auto some_peer = [this] {
      return std::string(kPeerPlaces.at(random_.below(kPeerPlaces.size())));
    };
    for (const Time at : times_near_outages(30))
      add({at, Verb::kPartition, "", some_peer(), "", "",
           span(5s, random_.chance(1, 2) ? 10min : 3h)});
    for (const Time at : times_near_outages(12))
      add({at, Verb::kCrashPeer, "", some_peer(), "", "", span(5s, 1h)});
    for (const Time at : times_near_outages(9)) {
      add({std::max<Time>(at - span(1min, 24h), 1s), Verb::kBackUp});
      add({at, Verb::kRestorePeer, "", some_peer()});
    }
    for (const Time at : times_near_outages(9)) {
      const bool is_dead = random_.chance(1, 2);
      add({at + (is_dead ? span(2min, 30min) : 0s), Verb::kAddPeer});
      add({at + (is_dead ? 0s : span(2min, 30min)), Verb::kRemovePeer, "", some_peer(), "",
           is_dead ? "force" : ""});
    }
  }

  void add(Event event) { story_.events.push_back(std::move(event)); }

  RandomStream random_;
  RandomStream phones_;
  bool keeps_defaults_;
  Story story_;
  SetupDrawer setups_;
  Words people_;
  std::map<std::string, std::string> severities_;  // By problem.
  std::vector<Time> starts_;                       // Of the outages.
};

}  // namespace

Story draw_story(std::uint64_t seed, Duration length, int peers) {
  return StoryDrawer(seed, length).draw(peers);
}

}  // namespace simulation::long_run
