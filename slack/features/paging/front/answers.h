// Takes acknowledgements from links, Slack's buttons and providers.
#pragma once

#include "slack/domain/oncall/contacts/page_answers.h"
#include "slack/features/paging/escalate/escalator.h"
#include "slack/features/paging/front/request.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

// GET shows a button, and only POST sets `answers`, because mail scanners open links.
[[nodiscard]] RouteResponse serve_link(PageStore& store, const OnCallRequest& call, bool answers);
// For a press of a button whose value is a token, or a command such as `snooze 30m`, a colon and a
// token. Returns markup for the user.
[[nodiscard]] std::string answer_as(const OnCallScope& call, std::string_view value,
                                    const RequestOrigin& press);

class ProviderAnswers final : public PageAnswers {
 public:
  ProviderAnswers(PageStore& store, const Escalator& escalator, Outcomes& outcomes,
                  AddressBook& addresses)
      : store_(store), escalator_(escalator), outcomes_(outcomes), addresses_(addresses) {}

  bool is_valid(std::string_view token) override;
  std::optional<std::string> acknowledge(std::string_view token) override;
  void report(const Form& callback, DeliveryState state, const std::string& error) override;
  bool report(const Provider& provider, std::string_view address, DeliveryState state,
              const std::string& error) override;
  bool answer_test(const Provider& provider, std::string_view address,
                   std::string_view code) override;
  std::vector<WaitingPage> waiting_for(const Provider& provider, std::string_view address) override;
  std::string title_of(const WaitingPage& page) override;
  bool acknowledge(const WaitingPage& page) override;
  std::string escalate(const std::vector<WaitingPage>& pages, std::string_view message_id) override;

 private:
  PageStore& store_;
  const Escalator& escalator_;
  Outcomes& outcomes_;
  AddressBook& addresses_;
};

}  // namespace slack::paging
