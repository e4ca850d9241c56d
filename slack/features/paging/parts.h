// The parts of the paging feature, and the order in which they work.
#pragma once

#include <functional>
#include <vector>

#include "slack/domain/oncall/address_book.h"
#include "slack/domain/people/account_links.h"
#include "slack/features/paging/crossings/crossing_notices.h"
#include "slack/features/paging/crossings/merge_notices.h"
#include "slack/features/paging/escalate/alert_pager.h"
#include "slack/features/paging/escalate/escalator.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/sign_in_links.h"
#include "slack/features/paging/notices/activity_notices.h"
#include "slack/features/paging/notices/alert_notices.h"
#include "slack/features/paging/notices/duty_watch.h"
#include "slack/features/paging/notices/handoffs.h"
#include "slack/features/paging/notices/reminder_notices.h"
#include "slack/features/paging/notices/team_notices.h"
#include "slack/features/paging/results/end_notices.h"
#include "slack/features/paging/results/loss_watch.h"
#include "slack/features/paging/results/stranded_alarm.h"
#include "slack/features/paging/send/provider_setup.h"
#include "slack/features/paging/setup_upkeep.h"
#include "slack/runtime/work/after_start.h"

namespace slack::paging {

struct PagingParts {
  PagingParts(FeatureContext& given, const alerts::PageDirectory& pages)
      : context(given), directory(pages) {
    alert_pager.on_survey = [this](const Home& home, const std::vector<AssessedAlert>& firing) {
      alert_notices.surveyed(home, firing);
      end_notices.surveyed(home, firing);
      losses.surveyed(home, firing);
    };
    escalator.on_pages = std::bind_front(&LossWatch::examined, &losses);
  }

  [[nodiscard]] OnCallScope scope_of(const Caller& caller, const Audit& audit, OnCallSetup& setup) {
    return {context, caller, audit, setup, watch, alert_pager, alert_notices, directory};
  }

  FeatureContext& context;
  const alerts::PageDirectory& directory;

  PageStore store{context};
  users::AccountLinks accounts{context};
  RenameUpkeep renames{context};
  ContactUpkeep contacts{context};
  AddressBook addresses{context};
  Turns turns{context};
  AlertWatch watch{context};
  AlertPager alert_pager{store, watch, turns};
  Dispatcher dispatcher{store, watch, addresses};
  Outboxes& outboxes = dispatcher.outboxes();
  LossWatch losses{context, outboxes};
  StrandedAlarm alarm{context, watch};
  Escalator escalator{store, watch, dispatcher, turns};
  Handoffs handoffs{watch, outboxes};
  DutyWatch duties{context, outboxes};
  AlertNotices alert_notices{watch, outboxes, turns};
  EndNotices end_notices{watch, outboxes};
  ActivityNotices activities{context, outboxes};
  ReminderNotices reminders{context, outboxes};
  CrossingNotices crossings{watch, outboxes};
  MergeNotices merges{context, outboxes};
  TeamNotices team_news{context, outboxes};
  ProviderSetup provider_setup{context, outboxes};
  TestPages test_pages{outboxes, dispatcher.outcomes()};
  LinkRequests link_requests{context, addresses};

  // The outboxes are last, so that a message leaves in the batch that queues it.
  work::AfterStart pager{
      context, kPagingOwnerKey,
      work::Workers{&contacts, &provider_setup, &alert_pager, &escalator, &handoffs, &duties,
                    &alert_notices, &end_notices, &activities, &reminders, &merges, &crossings,
                    &team_news, &link_requests, &outboxes}};
  work::Workers workers{&accounts, &renames, &turns, &pager};
};

}  // namespace slack::paging
