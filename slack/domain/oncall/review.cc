#include "slack/domain/oncall/review.h"

#include <algorithm>
#include <map>
#include <set>

#include "crdt/base/hash64.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/shown_time.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contact_status.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/public_topics.h"
#include "slack/domain/oncall/contacts/secret_marks.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/entries/user_group.h"
#include "slack/domain/oncall/lifetimes.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/token_service.h"
#include "slack/runtime/work/ledger.h"

namespace slack::oncall {
namespace {

// In documents::kZoneRules, "<letter>/<zone>" holds the ZoneRules of the peer with that letter.
constexpr std::chrono::days kZoneRulesValidFor{2};
constexpr std::size_t kFindingsPerKindMax = 20;

struct ZoneRules {
  std::uint64_t day = 0;   // Since the epoch.
  std::uint64_t hash = 0;  // Of the offsets in the year from that day on.

  static auto fields(auto& self) { return std::tie(self.day, self.hash); }
};

std::uint64_t hash_of_offsets(const ZoneLookup& lookup, const std::string& zone,
                              std::uint64_t day) {
  const crdt::WallTime start{std::chrono::days(day)};
  std::string offsets;
  for (auto time = start; time < start + std::chrono::days(365); time += std::chrono::hours(12)) {
    offsets += std::to_string(lookup(zone, time).value_or(std::chrono::seconds(0)).count());
  }
  return crdt::hash64(offsets);
}

bool notifies_only_rooms(const PolicyStep& step) {
  return step.schedules.empty() && step.teams.empty() &&
         std::ranges::all_of(step.people,
                             [](const std::string& id) { return PersonId(id).is_room(); });
}

class OnCallReview {
 public:
  OnCallReview(OnCallSetup& setup, Findings& findings)
      : setup_(setup), peer_(setup.peer()), findings_(findings) {}

  void review_entries(work::Steps& steps) {
    users::SharedReader& reader = setup_.reader();
    const auto paged = [this] { return paged_; };
    reader.visit_concerned(steps, kScheduleKeys,
                           [this](const auto& name) { review_schedule(name); });
    reader.visit_concerned(steps, kPolicyKeys, [this](const auto& name) { review_policy(name); });
    reader.visit_concerned(steps, kServiceKeys, [this](const auto& name) { review_service(name); });
    if (!peer_.has_cluster()) return;  // It has the providers, and people's own contacts.
    steps.for_each(paged, [this](const std::string& user) { review_person(user); });
    reader.visit_concerned(steps, kPeopleKeys, [this](const std::string& name) {
      paged_.insert(setup_.people().id_of(name));
    });
    steps.for_each(paged, [this](const std::string& user) { review_deliveries(user); });
  }

  void finish() {
    about_.clear();
    review_peers();
    for (Finding& finding : review_tokens_of_leavers(setup_)) add(std::move(finding));
    for (const Provider& provider : providers()) review_provider(provider);
    review_links();
    review_zones();
    review_maintenance();
    for (const auto& [code, count] : counts_) {
      if (count <= kFindingsPerKindMax) continue;
      findings_.push_back(
          {code, std::to_string(count - kFindingsPerKindMax) + " more findings are not shown",
           "Correct the others first", false});
    }
  }

 private:
  void add(Finding finding) {
    finding.about = about_;
    if (++counts_[finding.code] <= kFindingsPerKindMax) findings_.push_back(std::move(finding));
  }

  void review_schedule(const std::string& name) {
    about_ = std::string(kScheduleKeys) + name;
    const auto schedule = setup_.schedule(name);
    if (!schedule) return;
    for (const std::string& zone : schedule->zones()) {
      zones_.insert(zone);
      if (Zone(zone, peer_.utc_offset).known()) continue;
      add({"unknown-zone",
           "This peer does not know the time zone " + quote_typed(zone) + " of the schedule " +
               name + ". It uses UTC, and can page the wrong person",
           "Install the package tzdata-legacy and restart the peer, or use the zone's current "
           "name, such as America/New_York for US/Eastern"});
    }
    review_leavers(name, *schedule);
    review_cover(uncovered_in_schedule(setup_, name, *schedule, soon_));
    review_user_group(name, schedule->slack_group);
    std::vector<Shift> gaps;
    for (Shift& shift :
         shifts_between(*schedule, peer_.utc_offset, peer_.now, peer_.now + kLookAhead)) {
      if (!shift.people.empty()) {
        paged_.insert(shift.people.begin(), shift.people.end());
      } else if (shift.start < peer_.now + kGapNotice) {
        gaps.push_back(std::move(shift));
      }
    }
    if (gaps.empty()) return;
    add({"schedule-gap",
         "The schedule " + escape_control(display_name(setup_.reader(), kScheduleKeys, name)) +
             " has a gap: nobody is on call from " + absolute_time(gaps.front().start) + " to " +
             absolute_time(gaps.front().end) +
             (gaps.size() > 1
                  ? ", and " + std::to_string(gaps.size() - 1) + " more in the next two weeks"
                  : ""),
         "Add a rotation or an override, unless a later step of the policy covers it", false});
  }

  void review_cover(const Duties& uncovered) {
    std::set<std::string> named;
    for (const Duty& duty : uncovered) {
      if (!named.insert(duty.person).second) continue;
      add({"uncovered-duty",
           crdt::concat(setup_.label(duty.person), " is away, and nobody else is ",
                        escape_control(duty_text(setup_, duty)), " from ",
                        absolute_time(duty.start), " to ", absolute_time(duty.end)),
           duty.kind == Duty::Kind::kStep
               ? "Add someone else to that step"
               : "Ask a colleague to cover it, or add someone to the rotation",
           false});
    }
  }

  void review_leavers(const std::string& name, const Schedule& schedule) {
    for (const auto& [user, since] : schedule.deactivated) {
      const std::vector<Shift> turns =
          turns_left_by(user, schedule, peer_.utc_offset, peer_.now, peer_.now + kLookAhead);
      const auto hole = std::ranges::find(turns, People(), &Shift::people);
      if (hole == turns.end()) continue;
      add({"deactivated-person",
           setup_.label(user).append(" is deactivated, so nobody is on call for ").append(name) +
               " from " + absolute_time(hole->start) + " to " + absolute_time(hole->end),
           "Take them out of the rotation with an entry under `edits`, or add overrides"});
    }
  }

  void review_user_group(const std::string& name, const std::string& group) {
    const auto document =
        group.empty() ? crdt::Document() : peer_.document(documents::kUserGroups.key());
    const crdt::Leaf* stored = document ? document->winner(user_group_path(group)) : nullptr;
    const std::string error = stored == nullptr ? "" : unpack<UserGroupStatus>(stored->value).error;
    if (error.empty()) return;
    add({"failing-user-group",
         "The Slack user group " + quote_typed(group) + " does not follow the schedule " + name +
             ": " + escape_control(error),
         "Check the group's handle. The app needs the scopes usergroups:read and usergroups:write, "
         "and the workspace must let everyone edit user groups"});
  }

  void review_policy(const std::string& name) {
    about_ = std::string(kPolicyKeys) + name;
    const Policy policy = setup_.policy(name).value_or(Policy());
    if (!policy.steps.empty() && std::ranges::all_of(policy.steps, notifies_only_rooms)) {
      add({"room-only-policy", "The policy " + name + " notifies only rooms, so it wakes nobody",
           "Add a step with a person, a team or a schedule", false});
    }
    review_cover(uncovered_steps(setup_, duties_in_policy(setup_, name, soon_)));
    for (std::size_t number = 1; const PolicyStep& step : policy.steps) {
      if (!step.teams.empty() && step.schedules.empty() &&
          setup_.candidates_of(step, peer_.now).empty()) {
        add({"empty-step",
             crdt::concat("Step ", std::to_string(number), " of the policy ", name,
                          " is skipped, because nobody in the team ", comma_list(step.teams),
                          " can be paged"),
             "Add members to the team, or change the step", false});
      }
      ++number;
      // A team can keep a member who has left.
      for (const std::string& user : step.people) {
        if (step.teams.empty() || !setup_.is_deactivated(user)) paged_.insert(user);
      }
    }
  }

  void review_service(const std::string& name) {
    about_ = std::string(kServiceKeys) + name;
    Service service = setup_.service(name).value_or(Service());
    paged_.merge(service.rooms);
    review_holidays(service.hours, "the service " + name);
    for (std::size_t number = 1; const ServiceRoute& route : service.routes) {
      review_holidays(route.hours,
                      crdt::concat("route ", std::to_string(number++), " of the service ", name));
    }
  }

  void review_holidays(const std::optional<Hours>& hours, const std::string& owner) {
    if (!hours || hours->holidays.empty()) return;
    const std::chrono::local_days last = std::ranges::max(hours->holidays);
    if (peer_.now < Zone(hours->zone, peer_.utc_offset).instant(last + std::chrono::days(1)))
      return;
    add({"past-holidays",
         crdt::concat("The last holiday of ", owner, ", ",
                      timestamp_text(crdt::WallTime(last.time_since_epoch())).substr(0, 10),
                      ", has passed, so the coming ones count as ordinary days"),
         "Add the next dates to `holidays`, or remove the list", false});
  }

  void review_person(const std::string& user) {
    about_ = user;
    const std::vector<Contact> contacts = setup_.contacts(user);
    if (PersonId(user).is_pagerduty_service()) return review_pagerduty_service(contacts.front());
    if (PersonId(user).is_room()) {
      if (!contacts.empty()) used_.insert(contacts.front().provider->name);
      return;
    }
    if (const auto skipped = setup_.skipped_in_own_contacts(user); !skipped.empty())
      add(skipped_parts_finding("the contacts that " + setup_.label(user) + " has chosen",
                                skipped));
    for (const Contact& contact : contacts) {
      const Provider& provider = *contact.provider;
      used_.insert(provider.name);
      if (provider.knows_address != nullptr &&
          !provider.knows_address(provider.settings_in(peer_.settings), contact.address)) {
        unusable_.insert(provider.name);
      }
      if (!is_guessable_topic(peer_.settings, contact)) continue;
      add({"guessable-topic",
           setup_.label(user) + " has a short topic on ntfy.sh. Anyone who guesses it can read and "
                                "acknowledge pages",
           "Replace it with one that the console makes, under On-call > People", false});
    }
    if (contacts.empty() && !setup_.is_deactivated(user)) {
      add({"no-contact", setup_.label(user) + " has no contact, and cannot be paged",
           "Add one in the console under On-call > People, or give them an e-mail address"});
    } else if (contacts.empty()) {
      add({"deactivated-person",
           setup_.label(user) + " is deactivated, but a policy still notifies them",
           "Correct the policy with `muster apply`"});
    } else if (std::ranges::all_of(
                   contacts, [](auto& one) { return one.provider->name == kDirectMessages; })) {
      add({"slack-only-contact",
           setup_.label(user) +
               " has no contact besides Slack, and cannot be paged while Slack is down",
           "Add a contact in the console under On-call > People, or with `muster apply`", false});
    }
  }

  void review_deliveries(const std::string& user) {
    about_ = user;
    for (const Contact& contact : setup_.contacts(user)) {
      const auto status = read_contact_status(peer_, user, contact);
      if (!status || status->state != DeliveryState::kFailed) continue;
      add(with_self_alert(
          SelfAlert::kByPaging,
          {"failing-contact",
           "The last message to " + setup_.label(user) + " by " +
               std::string(contact.provider->name) + ", at " + absolute_time(status->sent_at) +
               ", did not arrive: " + escape_control(status->error),
           "Correct or remove the contact, then send a test page"}));
    }
  }

  void review_pagerduty_service(const Contact& service) {
    const Provider& provider = *service.provider;
    const std::string& name = service.address;
    if (provider.knows_address(provider.settings_in(peer_.settings), name)) {
      used_.insert(provider.name);
      return;
    }
    add({"missing-provider",
         "A policy notifies the PagerDuty service " + name + ", but this peer has no key for it",
         "Run `muster providers set pagerduty services." + name + "_file=FILE`"});
  }

  void review_provider(const Provider& provider) {
    const std::string name(provider.name);
    if (provider.section != nullptr && used_.contains(provider.name) &&
        (provider.settings_in(peer_.settings).url.empty() || unusable_.contains(provider.name))) {
      add({"missing-provider",
           "People have " + name + " contacts, but this peer cannot send to them",
           "Set it up under Settings > Paging, or with `muster providers set " +
               std::string(provider.section->name) + '`'});
    }
    const auto ledger = peer_.document(provider.outbox_key());
    // The value is not shown, because a stored one can quote a token.
    if (ledger && ledger->winner(kUnregisteredPath) != nullptr &&
        provider.registration != nullptr &&
        provider.registration(peer_.settings, public_base_url(peer_.settings))) {
      add(with_self_alert(
          SelfAlert::kByPaging,
          {"failing-provider",
           "Pages by " + name +
               " have no button, because it refuses Muster's address for answers. It calls only "
               "public hosts, and only on ports 80, 88, 443 and 8443",
           "Correct paging.public_url. Until then, people acknowledge with the link"}));
    }
    const auto status = ledger ? work::read_destination_status(*ledger) : work::DestinationStatus();
    const bool is_unused = provider.section != nullptr && !used_.contains(provider.name);
    if (status.failed_at <= status.succeeded_at || is_unused) return;
    add(with_self_alert(SelfAlert::kByPaging, {"failing-provider",
                                               "The last attempt to page by " + name + ", at " +
                                                   absolute_time(status.failed_at) +
                                                   ", failed: " + escape_control(status.error),
                                               std::string(provider.failure_advice)}));
  }

  void review_peers() {
    std::set<std::string> sections;
    for (const Provider& provider : providers()) {
      if (provider.section != nullptr && used_.contains(provider.name))
        sections.emplace(provider.section_in(peer_.settings)->name);
    }
    for (Finding& finding : review_secret_marks(peer_, sections)) add(std::move(finding));
    for (const auto& [key, problem] : peer_.settings.of<PagingSettings>().shared.problems) {
      add({"broken-provider-settings",
           crdt::concat("The cluster's settings for ", key, " ", problem),
           "Set them again under Settings > Paging, or with `muster providers set " + key + '`'});
    }
  }

  void review_links() {
    const AppSettings& settings = peer_.settings;
    const bool has_links = used_.size() > used_.count(kDirectMessages) + used_.count(kPagerDuty);
    if (!has_links || !settings.console_url.starts_with("http://")) return;
    if (!settings.of<sites::Place>().url.empty()) return;
    const std::string& own = settings.of<PagingSettings>().public_url;
    const std::string& links = own.empty() ? settings.public_url : own;
    if (links.starts_with("https://")) {
      add({"no-console-url",
           "Signing in from a page leads to " + settings.console_url +
               ", which a phone probably cannot reach",
           "Publish the console over TLS, and run `muster settings set urls console=URL`", false});
    }
    if (!links.empty()) return;
    add({"no-public-url",
         "The links and buttons in pages lead to " + settings.console_url +
             ", which a phone probably cannot reach",
         "Run `muster settings set urls links=URL`", false});
  }

  void review_maintenance() {
    for (const DeclaredWindow& declared : declared_windows(setup_.reader()))
      review_holidays(declared.hours, "the maintenance window " + declared.window.id);
    const Maintenance maintenance(setup_.people().reader());
    for (const Window& window : maintenance.windows()) {
      if (!window.is_active(peer_.now)) continue;
      add({"in-maintenance",
           "A maintenance window holds the pages of " +
               escape_control(shown_scope(setup_.reader(), window)) + " until " +
               absolute_time(window.end),
           "If the work is done, run `muster maintenance end " + window.id + '`', false});
    }
  }

  void review_zones() {
    const auto published = peer_.document(documents::kZoneRules.key());
    std::map<std::string, std::set<char>> differing;  // Peers' letters by zone.
    for (const crdt::Leaf& leaf : published ? published->leaves() : std::vector<crdt::Leaf>()) {
      const std::string zone = crdt::unescape_part(leaf.path.substr(leaf.path.find('/') + 1));
      const auto rules = unpack<ZoneRules>(leaf.value);
      const bool fresh =
          crdt::WallTime(std::chrono::days(rules.day)) + kZoneRulesValidFor > peer_.now;
      if (fresh && zones_.contains(zone) &&
          rules.hash != hash_of_offsets(peer_.utc_offset, zone, rules.day)) {
        differing[zone].insert(leaf.path.front());
      }
    }
    for (const auto& [zone, letters] : differing) {
      add({"tzdata-differs",
           "The peers have different rules (tzdata) for " + escape_control(zone) +
               ", and can disagree about who is on call. Those with these letters differ from this "
               "one: " +
               comma_list(letters, [](char letter) { return std::string(1, letter); }),
           "Update the package tzdata on every peer, and restart them"});
    }
  }

  OnCallSetup& setup_;
  const PeerView& peer_;
  Interval soon_{peer_.now, peer_.now + kGapNotice};
  std::set<std::string> paged_;
  std::set<std::string> zones_;
  std::set<std::string_view> used_;            // Providers.
  std::set<std::string_view> unusable_;        // Those that lack a setting for some address.
  std::map<std::string, std::size_t> counts_;  // By code.
  std::string about_;                          // Of the next findings.
  Findings& findings_;
};

}  // namespace

void review(work::Steps& steps, OnCallSetup& setup, Findings& findings) {
  const auto state = std::make_shared<OnCallReview>(setup, findings);
  state->review_entries(steps);
  steps.then([state] { state->finish(); });
}

void publish_zone_rules(FeatureContext& context, const std::string& zone) {
  const PeerView peer = view_of(context);
  const auto day = static_cast<std::uint64_t>(
      std::chrono::floor<std::chrono::days>(peer.now.time_since_epoch()).count());
  const std::string path = crdt::child_path(std::string(1, context.cluster().suffix), zone);
  context.update(documents::kZoneRules.key(), peer.now, [&](crdt::Edit& edit) {
    const crdt::Leaf* stored = edit.document().winner(path);
    if (stored != nullptr && unpack<ZoneRules>(stored->value).day == day) return;
    edit.write(path, pack(ZoneRules{day, hash_of_offsets(peer.utc_offset, zone, day)}));
  });
}

}  // namespace slack::oncall
