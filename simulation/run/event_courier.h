// Delivers the fake Slack's events to random nodes and retries them on Slack's schedule. Until the
// plan ends, it also delays, duplicates and loses some.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "simulation/run/persona_client.h"

namespace simulation {

class EventCourier {
 public:
  EventCourier(const Options& options, PersonaClient& client, Scheduler& scheduler,
               Coverage& coverage)
      : options_(options), client_(client), scheduler_(scheduler), coverage_(coverage) {}

  // Calls `on_accepted`, unless it is empty, whenever a node that lists the event's user as
  // connected acknowledges the event.
  void send(const slack::fake::OutgoingEvent& event, const std::function<void()>& on_accepted);

  [[nodiscard]] bool idle() const { return open_ == 0; }

 private:
  struct Parcel {
    slack::fake::OutgoingEvent event;
    std::function<void()> on_accepted;
    std::size_t attempt = 0;
  };

  // Each user has a random stream, so that shrinking away one user does not affect the others.
  [[nodiscard]] RandomStream& random_of(const std::string& user);
  void dispatch(const Parcel& parcel, Duration delay);
  void deliver(const Parcel& parcel);
  void retry(Parcel parcel, const node::HttpReply& reply);

  const Options& options_;
  PersonaClient& client_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  std::map<std::string, RandomStream> random_;
  std::uint64_t open_ = 0;
};

}  // namespace simulation
