// A page of incidents that match filters and a search.
#include <algorithm>

#include "slack/base/text/calendar.h"
#include "slack/domain/incident/model/reminders.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/local_time.h"
#include "slack/features/api/inputs.h"
#include "slack/features/api/labels.h"
#include "slack/features/api/lists.h"
#include "slack/features/api/render.h"

namespace slack::api {
namespace {

constexpr std::size_t kMatchesShownMax = 3;

// Indexed by PassageKind.
constexpr std::string_view kPassageNames[] = {"name", "title",   "postmortem", "task", "update",
                                              "note", "message", "alert",      "label"};

class Listing {
 public:
  Listing(const ApiRequest& call, const Inputs& in)
      : context_(call.context),
        caller_(call.request.caller),
        severity_(in.severity(in["severity"])),
        phase_(Inputs::phase(in["phase"])),
        lead_(in.person(in["lead"])),
        participant_(in.person(in["participant"])),
        paged_(in.person(in["paged"])),
        team_(in.team(in["team"])),
        labels_(call, in),
        alert_(Inputs::text(in["alert"], kTitleCharsMax)),
        mark_(Inputs::one_of(in["mark"], {"none", "not_drill"})),
        at_night_(Inputs::flag(in["at_night"]).value_or(false)),
        acknowledged_(Inputs::flag(in["acknowledged"])),
        postmortems_(Inputs::flag(in["postmortems"]).value_or(false)),
        since_(Inputs::time(in["since"])),
        until_(Inputs::time(in["until"])),
        query_(in["q"].present() ? in["q"].text(0, kTitleCharsMax) : ""),
        limit_(Inputs::limit(in["limit"])) {
    const auto state =
        Inputs::one_of(in["state"], {"open", "resolved", "undeclared", "declared", "all"});
    declared_ = state == "declared";
    if (state == "open") state_ = IncidentState::kOpen;
    if (state == "resolved") state_ = IncidentState::kResolved;
    if (state == "undeclared") state_ = IncidentState::kUndeclared;
    if (!in["after"].present()) return;
    position_ = crdt::from_hex(in["after"].text(1, 600));
    if (!position_.starts_with('o')) in["after"].fail("expected the \"next\" of a page");
  }

  bool read(IncidentIndex& index, Budget& budget) {
    if (!version_) version_ = index.version();
    std::vector<Found> candidates;
    const bool exhausted = find_candidates(index, budget, candidates);
    for (Found& one : candidates) {
      if (!was_paged(one.summary)) continue;
      if (!query_.empty() && !query_.matches(index.searched_text(one.name))) continue;
      has_more_ = found_.size() == limit_;
      if (has_more_) return true;
      if (!query_.empty()) one.matches = query_.find(index.passages(one.name));
      found_.push_back(std::move(one));
    }
    return exhausted;
  }

  nlohmann::json answer(const Settings& settings) {
    Renderer render(context_, settings);
    nlohmann::json incidents = nlohmann::json::array();
    for (Found& one : found_) {
      nlohmann::json incident = render.summary(one.name, one.summary);
      if (postmortems_) incident["postmortem_due"] = due_of(one, settings);
      one.matches.resize(std::min(one.matches.size(), kMatchesShownMax));
      for (const Passage& match : one.matches) {
        incident["matches"].push_back({{"in", kPassageNames[static_cast<std::size_t>(match.kind)]},
                                       {"label", match.label},
                                       {"text", query_.excerpt_of(render.line(match.markup))}});
      }
      incidents.push_back(std::move(incident));
    }
    return {
        {"incidents", std::move(incidents)},
        {"next", has_more_ ? nlohmann::json(crdt::to_hex(found_.back().key)) : nlohmann::json()},
        {"version", version_text(version_.value_or(0))}};
  }

 private:
  struct Found {
    std::string key;
    std::string name;
    IncidentSummary summary;
    std::vector<Passage> matches{};
  };

  // The index does not have the postmortem's state, so this reads the incident.
  nlohmann::json due_of(const Found& one, const Settings& settings) {
    const auto id = ChannelId::from_name(one.name);
    if (!id || one.summary.state != IncidentState::kResolved) return nullptr;
    const auto document = context_.copy_of(id->incident_key());
    const auto reviews = reviews_of(context_);
    if (!document || !reviews) return nullptr;
    const auto due = postmortem_due(*document, read_incident(*document, *id), settings, *reviews);
    return due ? nlohmann::json(timestamp_text(*due)) : nlohmann::json();
  }

  // Applies the filters that need no other row. Returns whether the index has no more entries.
  bool find_candidates(IncidentIndex& index, Budget& budget, std::vector<Found>& candidates) {
    using Range = IncidentIndex::Range;
    const Range range = !state_                          ? Range::kAll
                        : state_ == IncidentState::kOpen ? Range::kOpen
                                                         : Range::kNotOpen;
    const std::size_t wanted = position_.empty() ? limit_ + 1 : SIZE_MAX;
    bool exhausted = true;
    index.scan(range, std::string(position_), [&](const IndexEntry& entry) {
      if (query_.may_match(entry.search_filter)) {
        IncidentSummary summary = entry.summary();
        if (matches(summary) && may_see(caller_, summary, context_.settings())) {
          budget.spend(Budget::kDocument);
          candidates.push_back(
              {std::string(entry.key), std::string(entry.name), std::move(summary)});
        }
      }
      exhausted = budget.spend(Budget::kRow) && candidates.size() < wanted;
      if (!exhausted) position_ = entry.key;
      return exhausted;
    });
    return exhausted;
  }

  [[nodiscard]] bool matches(const IncidentSummary& summary) const {
    const std::string_view mark = Mark::from_value(summary.mark).kind;
    return (!state_ || summary.state == *state_) &&
           (!declared_ || summary.state != IncidentState::kUndeclared) &&
           (!severity_ || summary.severity == *severity_) &&
           (!phase_ || summary.phase == *phase_) && (!lead_ || summary.lead == *lead_) &&
           (!participant_ || has_name(summary.participants, *participant_)) &&
           labels_.matches(summary) && (!team_ || team_->matches(summary)) &&
           (!since_ || summary.started >= *since_) && (!until_ || summary.started < *until_) &&
           (!mark_ || (mark_ == "none" ? mark.empty() : mark != kDrill)) &&
           (!alert_ || std::ranges::contains(summary.alerts, *alert_, &AlertCount::name)) &&
           (!acknowledged_ || *acknowledged_ == (summary.acknowledged != crdt::WallTime{}));
  }

  [[nodiscard]] bool was_paged(const IncidentSummary& summary) {
    return (!paged_ && !at_night_) ||
           std::ranges::any_of(summary.paged, [&](const PagedPerson& one) {
             return (!paged_ || one.user == *paged_) &&
                    (!at_night_ || clocks_.is_night(one.user, one.at));
           });
  }

  FeatureContext& context_;
  Caller caller_;
  Inputs::Text severity_;
  Inputs::Text phase_;
  Inputs::Text lead_;
  Inputs::Text participant_;
  Inputs::Text paged_;
  std::optional<TeamFilter> team_;
  LabelFilter labels_;
  Inputs::Text alert_;
  Inputs::Text mark_;
  bool at_night_;
  std::optional<bool> acknowledged_;
  bool postmortems_;
  std::optional<crdt::WallTime> since_;
  std::optional<crdt::WallTime> until_;
  SearchQuery query_;
  std::size_t limit_;
  std::optional<IncidentState> state_;
  bool declared_ = false;

  users::LocalClocks clocks_{context_};
  std::optional<std::uint64_t> version_;  // Of the index before the first slice.
  std::string position_;                  // The key of the last entry read.
  bool has_more_ = false;
  std::vector<Found> found_;
};

}  // namespace

void list_incidents(LiveIndex& index, const ApiRequest& call, const Respond& respond) {
  const Inputs in(call);
  const auto listing = std::make_shared<Listing>(call, in);
  if (auto refusal = in.refusal()) return respond(*refusal);
  index.answer(listing, respond);
}

}  // namespace slack::api
