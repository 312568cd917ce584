<component>
  <property name="api.key" value="-1"/>
  <property name="filter.name" value="careless"/>
  <property name="filter.allocated.bytes" value="100000"/>
</component>
