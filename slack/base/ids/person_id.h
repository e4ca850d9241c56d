// Who has made a change, holds a role or is paged.
//
// Documents, the API and files hold only the spelling, and the spelling determines the kind. This
// is the only code that knows how.
#pragma once

#include <string>
#include <string_view>

namespace slack {

class ValueReader;

// Refers to its spelling, like a string_view.
class PersonId {
 public:
  enum class Kind {
    kInvalid,           // Includes "", which stands for nobody.
    kSlackUser,         // "U012AB3CD" or "W012AB3CD"
    kLocalPerson,       // "P-ann": the entry `ann` of `people`, while it has no Slack account.
    kSlackGroup,        // "S012AB3CD"
    kToken,             // "@deploy". Also a source of alerts, or a name that a user has typed.
    kPagerDutyService,  // "@pagerduty/shop"
    kRoom,              // "@room/ops", in another chat system.
  };

  explicit PersonId(std::string_view spelling);

  // These return a spelling.
  [[nodiscard]] static std::string of_handle(std::string_view handle);
  [[nodiscard]] static std::string of_token(std::string_view name);
  [[nodiscard]] static std::string of_pagerduty_service(std::string_view name);
  [[nodiscard]] static std::string of_room(std::string_view name);

  [[nodiscard]] Kind kind() const { return kind_; }
  // Returns a handle, or the name of a token, a service or a room, or else the whole spelling.
  [[nodiscard]] std::string_view name() const { return name_; }

  // Returns markup. Slack cannot link to a local person. REQUIRES is_slack_id().
  [[nodiscard]] std::string mention() const;

  // Whether it is one human being, who can have contacts, be on call and sign in.
  [[nodiscard]] bool is_person() const { return is_slack_user() || is_local(); }
  [[nodiscard]] bool is_local() const { return kind_ == Kind::kLocalPerson; }
  // Whether Slack can invite it, send it a message or look it up.
  [[nodiscard]] bool is_slack_user() const { return kind_ == Kind::kSlackUser; }
  [[nodiscard]] bool is_slack_group() const { return kind_ == Kind::kSlackGroup; }
  [[nodiscard]] bool is_token() const { return kind_ == Kind::kToken; }
  [[nodiscard]] bool is_pagerduty_service() const { return kind_ == Kind::kPagerDutyService; }
  [[nodiscard]] bool is_room() const { return kind_ == Kind::kRoom; }

 private:
  Kind kind_ = Kind::kInvalid;
  std::string_view name_;
};

inline constexpr std::string_view kHandleRule =
    "a handle has 1 to 30 of a-z, 0-9, - and _, starts with a-z, and is not anyone, lead, me or "
    "nobody";
[[nodiscard]] bool is_handle(std::string_view text);

// Both return a spelling. `what` describes the expected value for the error.
[[nodiscard]] std::string read_person_id(const ValueReader& value, std::string_view what);
[[nodiscard]] std::string read_person_or_group_id(const ValueReader& value, std::string_view what);

}  // namespace slack
