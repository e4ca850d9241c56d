"*":
  converted: results id name type team_id position slack channel_id
  irrelevant: count next previous page_size current_page_number total_pages grafana_id avatar_url
/api/v1/users/:
  converted: username email timezone user_id teams
  irrelevant: role is_phone_number_verified
/api/v1/personal_notification_rules/:
  converted: user_id important duration
/api/v1/teams/:
  irrelevant: email
/api/v1/schedules/*:
  converted: >-
    time_zone shifts user_group_id ical_url_primary ical_url_overrides user_pk shift_start shift_end
  irrelevant: on_call_now enable_web_overrides user_email user_username
/api/v1/on_call_shifts/:
  converted: >-
    schedule time_zone level start duration rotation_start frequency interval until week_start by_day
    by_month by_monthday users rolling_users start_rotation_from_user_index
  irrelevant: source
/api/v1/shift_swaps/:
  converted: schedule status swap_start swap_end
  whole: benefactor beneficiary
  irrelevant: description created_at updated_at shifts
/api/v1/escalation_policies/:
  converted: >-
    escalation_chain_id duration important persons_to_notify persons_to_notify_next_each_time
    notify_on_call_from_schedule team_to_notify group_to_notify action_to_trigger severity
    notify_if_time_from notify_if_time_to num_alerts_in_window num_minutes_in_window
/api/v1/routes/:
  converted: >-
    integration_id escalation_chain_id routing_type routing_regex is_the_last_route enabled
  whole: telegram msteams
/api/v1/integrations/:
  converted: link heartbeat inbound_email maintenance_end_at
  whole: templates default_route
  irrelevant: description_short maintenance_mode maintenance_started_at
/api/v1/alert_groups/:
  whole: results
